schema: mirrorsim.evidence/1
scenario: seed-730000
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
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=6 lso=6 hw=6
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 6-7:k10@11
        B/t-0 offsets: start=6 lso=8 hw=8
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0 3:k11@0 4-6:k9@0
        A/t-0 offsets: start=0 lso=3 hw=7
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:k11@0 4-7:k9@0
        A/t-0 offsets: start=0 lso=3 hw=8
      - do: abort txA on A
        A/t-0 log: 0-2:k9@0 3:k11@0 4-7:k9@0 8:abort@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: wait 5s
