schema: mirrorsim.evidence/1
scenario: seed-730114
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 3-6:k9@0
        A/t-0 offsets: start=3 lso=7 hw=7
        B/t-0 log: 3-6:k9@0
        B/t-0 offsets: start=3 lso=7 hw=7
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 3-6:k9@0 7:reset@11
        B/t-0 offsets: start=3 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 3-6:k9@0 7:reset@11 8-11:k10@11
        B/t-0 offsets: start=3 lso=12 hw=12
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=7 lso=7 hw=7
      - do: wait 5s
