schema: mirrorsim.evidence/1
scenario: seed-730136
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: consume g B/t-0
        B/t-0 group g: "4"
        g reads: "3"
      - do: leave g on B
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11
        A/t-0 offsets: start=0 lso=3 hw=4
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
      - do: leave g on B
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4:abort@22 5:reset@22
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-5:k10@11
        B/t-0 offsets: start=0 lso=3 hw=6
      - do: abort txB on B
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-5:k10@11 6:abort@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
