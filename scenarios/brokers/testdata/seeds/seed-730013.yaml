schema: mirrorsim.evidence/1
scenario: seed-730013
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce txA A/t-0 2
        A/t-0 log: 0-3:k9@0 4-5:k11@0
        A/t-0 offsets: start=0 lso=4 hw=6
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0 4-5:k11@0
        B/t-0 offsets: start=0 lso=4 hw=6
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0 7:reset@11 8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce txB B/t-0 2
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0 7:reset@11 8:k10@11 9-10:k12@11
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: produce pA A/t-0 1
        A/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0 7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "7"
      - do: leave g
      - do: abort txB on B
        B/t-0 log: 0-3:k9@0 4-5:k11@0 6:abort@0 7:reset@11 8:k10@11 9-10:k12@11 11:abort@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: wait 5s
