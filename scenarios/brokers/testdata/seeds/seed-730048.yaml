schema: mirrorsim.evidence/1
scenario: seed-730048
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
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
      - do: leave g
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0:reset@11 1-2:k12@11
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:reset@11 1-2:k12@11 3-5:k10@11
        B/t-0 offsets: start=0 lso=1 hw=6
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: abort txB on B
        B/t-0 log: 0:reset@11 1-2:k12@11 3-5:k10@11 6:abort@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
