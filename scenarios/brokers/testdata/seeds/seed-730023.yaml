schema: mirrorsim.evidence/1
scenario: seed-730023
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-3:k9@0 4:reset@11 5-7:k10@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=8 lso=8 hw=8
      - do: produce pA A/t-0 3
        A/t-0 log: 0-3:k9@0 4-6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: wait 5s
