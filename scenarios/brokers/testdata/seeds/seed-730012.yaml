schema: mirrorsim.evidence/1
scenario: seed-730012
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrongly-accepted]
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: elect A/t-0
      - do: elect B/t-0
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 2:abort@12 3:reset@12
        B/t-0 offsets: start=2 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "4"
      - do: leave g on B
      - do: elect B/t-0
      - do: commit txA
        A/t-0 log: 0-1:k11@0 2:commit@1
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: config t on A retention.ms=172800000
      - do: wait 5s
