schema: mirrorsim.evidence/1
scenario: seed-730143
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:reset@11
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 0:k9@0 1:reset@11 2:k10@11
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pB B/t-0 3
        B/t-0 log: 0:k9@0 1:reset@11 2-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
      - do: consume g A/t-0
        A/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:k9@0 1:reset@11 2-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0:k9@0 1:reset@11 2-9:k10@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: abort txA on A
        A/t-0 log: 0:k9@0 1-2:k11@0 3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: wait 5s
