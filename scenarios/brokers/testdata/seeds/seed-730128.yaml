schema: mirrorsim.evidence/1
scenario: seed-730128
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: consume g A/t-0
        A/t-0 group g: "3"
        g reads: "3"
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "3"
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:reset@11 4-5:k12@11
        B/t-0 offsets: start=0 lso=4 hw=6
      - do: consume g B/t-0
        B/t-0 group g: "6"
        g reads: "5"
      - do: leave g on B
      - do: consume g A/t-0
      - do: leave g
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:reset@11 4-5:k12@11 6:abort@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
