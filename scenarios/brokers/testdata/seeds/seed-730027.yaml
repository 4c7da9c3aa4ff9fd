schema: mirrorsim.evidence/1
scenario: seed-730027
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 3 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 log: 0-2:k9@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce txB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-10:k12@11
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: elect A/t-0
      - do: abort txA on A
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@1
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-10:k12@11 11:abort@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: wait 5s
