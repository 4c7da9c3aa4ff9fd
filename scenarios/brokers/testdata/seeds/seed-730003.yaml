schema: mirrorsim.evidence/1
scenario: seed-730003
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=4 lso=4 hw=4
      - do: elect A/t-0
      - do: elect B/t-0
      - do: start t in toB
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@1
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-1:k11@0 2:abort@1
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@0 2:abort@1 3:reset@12
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k11@0 2:abort@1 3:reset@12 4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k11@0 2:abort@1 3-5:k9@1
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
