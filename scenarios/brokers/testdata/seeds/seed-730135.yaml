schema: mirrorsim.evidence/1
scenario: seed-730135
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: consume g A/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: elect A/t-0
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=2
        B/t-0 group g: "2"
      - do: elect A/t-0
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@4
        A/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 log: 0:k11@4
        B/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@4 1-2:k9@4
        A/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 log: 0:k11@4 1-2:k9@4
        B/t-0 offsets: start=0 lso=0 hw=3
      - do: stop t in toB
        B/t-0 lme: '@4'
        B/t-0 log: 0:k11@4 1-2:k9@4 3:abort@12 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k11@4 1-2:k9@4 3:abort@12 4:reset@12 5:k12@12
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@4 1-6:k9@4
        A/t-0 offsets: start=0 lso=0 hw=7
      - do: abort txA on A
        A/t-0 log: 0:k11@4 1-6:k9@4 7:abort@4
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: abort txB on B
        B/t-0 log: 0:k11@4 1-2:k9@4 3:abort@12 4:reset@12 5:k12@12 6:abort@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
