schema: mirrorsim.evidence/1
scenario: seed-730016
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 log: 0:reset@13
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: elect B/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@3
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 3
        A/t-0 log: 0-4:k9@3
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 log: 0-4:k9@3
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@3 5:k11@3
        A/t-0 offsets: start=0 lso=5 hw=6
        B/t-0 log: 0-4:k9@3 5:k11@3
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: stop t in toB
        B/t-0 lme: '@3'
        B/t-0 log: 0-4:k9@3 5:k11@3 6:abort@14 7:reset@14
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=6 lso=6 hw=6
      - do: consume g A/t-0
        A/t-0 group g: "6"
      - do: leave g
      - do: start t in toA
        A/t-0 log: 6:abort@14 7:reset@14
        A/t-0 offsets: start=6 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: abort txA on A
      - do: wait 5s
