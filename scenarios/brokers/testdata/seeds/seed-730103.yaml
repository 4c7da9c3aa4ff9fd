schema: mirrorsim.evidence/1
scenario: seed-730103
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrongly-accepted]
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: delete-records A/t-0
      - do: produce pB B/t-0 4
        B/t-0 log: 0:reset@11 1-4:k10@11
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: reset-offset g B/t-0 to=1
      - do: start t in toA
        A/t-0 group g: "1"
        A/t-0 log: 0:reset@11 1-4:k10@11
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11
        A/t-0 offsets: start=0 lso=5 hw=7
        B/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11
        B/t-0 offsets: start=0 lso=5 hw=7
      - do: produce pB B/t-0 4
        A/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11 7-10:k10@11
        A/t-0 offsets: start=0 lso=5 hw=11
        B/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11 7-10:k10@11
        B/t-0 offsets: start=0 lso=5 hw=11
      - do: delete-records A/t-0
        A/t-0 group g: "11"
        A/t-0 log: empty
        A/t-0 offsets: start=11 lso=11 hw=11
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 11:abort@22 12:reset@22
        A/t-0 offsets: start=11 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "13"
      - do: leave g
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11 7-14:k10@11
        B/t-0 offsets: start=0 lso=5 hw=15
      - do: abort txB
        B/t-0 log: 0:reset@11 1-4:k10@11 5-6:k12@11 7-14:k10@11 15:abort@11
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
