schema: mirrorsim.evidence/1
scenario: seed-730024
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-1:k9@0 2:reset@11 3-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3-6:k10@11 7:k12@11
        B/t-0 offsets: start=0 lso=7 hw=8
      - do: elect A/t-0
      - do: abort txB on B
        B/t-0 log: 0-1:k9@0 2:reset@11 3-6:k10@11 7:k12@11 8:abort@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: wait 5s
