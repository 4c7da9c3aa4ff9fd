schema: mirrorsim.evidence/1
scenario: seed-730032
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "1"
        B/t-0 group g: "1"
        g reads: "1"
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 0:k11@0 1:abort@11 2:reset@11 3:k10@11
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: abort txA
        A/t-0 log: 0:k11@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1:abort@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: wait 5s
