schema: mirrorsim.evidence/1
scenario: seed-730089
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@0
        A/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 log: 0:k9@0 1-2:k11@0
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1-2:k11@0 3:abort@11 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:k9@0 1-2:k11@0 3:abort@11 4:reset@11 5-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
      - do: produce pA A/t-0 3
        A/t-0 log: 3-5:k9@0
        A/t-0 offsets: start=3 lso=3 hw=6
      - do: abort txA on A
        A/t-0 log: 3-5:k9@0 6:abort@0
        A/t-0 offsets: start=3 lso=7 hw=7
      - do: wait 5s
