schema: mirrorsim.evidence/1
scenario: seed-730150
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "1"
      - do: leave g on B
      - do: elect B/t-0
      - do: delete-records A/t-0
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toA
        A/t-0 group g: "1"
        A/t-0 log: 0:reset@12
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: MIRRORING
        A/t-1 log: 0:reset@11
        A/t-1 offsets: start=0 lso=1 hw=1
        A/t-1 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0:reset@12 1:k12@13
        A/t-0 offsets: start=0 lso=1 hw=2
        B/t-0 log: 0:reset@12 1:k12@13
        B/t-0 offsets: start=0 lso=1 hw=2
      - do: stop t in toA
        A/t-0 lme: '@13'
        A/t-0 log: 0:reset@12 1:k12@13 2:abort@24 3:reset@24
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: STOPPED
        A/t-1 lme: '@11'
        A/t-1 log: 0:reset@11 1:reset@22
        A/t-1 offsets: start=0 lso=2 hw=2
        A/t-1 state: STOPPED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:reset@12 1:k12@13 2:abort@24 3:reset@24 4-5:k9@24
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:reset@12 1:k12@13 2:abort@24 3:reset@24 4-7:k9@24
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: config t on B retention.ms=
      - do: produce pB B/t-0 2
        B/t-0 log: 0:reset@12 1:k12@13 2-3:k10@13
        B/t-0 offsets: start=0 lso=1 hw=4
      - do: create-partitions t on B partitions=2
        result: INVALID_PARTITIONS
      - do: abort txB on B
        B/t-0 log: 0:reset@12 1:k12@13 2-3:k10@13 4:abort@13
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
