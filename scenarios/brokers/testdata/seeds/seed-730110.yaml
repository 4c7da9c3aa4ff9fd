schema: mirrorsim.evidence/1
scenario: seed-730110
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-7:k9@0 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "9"
        g reads: "8"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0-7:k9@0 8:reset@11 9-10:k10@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "16"
      - do: leave g
      - do: produce pA A/t-0 2
        A/t-0 log: 0-9:k9@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in toB
        B/t-0 group g: "8"
        B/t-0 log: 0-9:k9@0
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: config t on B retention.ms=172800000
      - do: stop t in toB
        B/t-0 log: 0-9:k9@0 10:reset@11
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-9:k9@0 10:reset@11 11-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-9:k9@0 10:reset@11 11-13:k10@11
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 log: 0-9:k9@0 10:reset@11 11-13:k10@11
        A/t-0 offsets: start=0 lso=14 hw=14
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 1 batch=2
        A/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11
        A/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11 15:reset@22
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11 15:reset@22 16-18:k9@22
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: elect A/t-0
      - do: produce txB B/t-0 1
        B/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11 15:k12@11
        B/t-0 offsets: start=0 lso=15 hw=16
      - do: abort txB on B
        B/t-0 log: 0-9:k9@0 10:reset@11 11-14:k10@11 15:k12@11 16:abort@11
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: wait 5s
