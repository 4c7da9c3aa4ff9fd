schema: mirrorsim.evidence/1
scenario: seed-730019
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
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@0
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce txB B/t-0 2
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11 11-12:k12@11
        B/t-0 offsets: start=0 lso=11 hw=13
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
      - do: produce pB B/t-0 3
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11 11-12:k12@11
          13-15:k10@11
        B/t-0 offsets: start=0 lso=11 hw=16
      - do: abort txA on A
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: abort txB on B
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11 11-12:k12@11
          13-15:k10@11 16:abort@11
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: wait 5s
