schema: mirrorsim.evidence/1
scenario: seed-730009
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
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce txA A/t-0 1
        A/t-0 log: 0-7:k9@0 8:k11@0
        A/t-0 offsets: start=0 lso=8 hw=9
        B/t-0 log: 0-7:k9@0 8:k11@0
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-7:k9@0 8:k11@0 9:abort@11 10:reset@11
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-7:k9@0 8:k11@0 9:abort@11 10:reset@11 11-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: abort txA
        A/t-0 log: 0-7:k9@0 8:k11@0 9:abort@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-7:k9@0 8:k11@0 9:abort@0 10:k9@0
        A/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
