schema: mirrorsim.evidence/1
scenario: seed-730011
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@2
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@2
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@2
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@2
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pB B/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@2'
        B/t-0 log: 0-3:k9@2 4:reset@13
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=5 lso=5 hw=5
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 offsets: start=5 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 5-6:k12@13
        A/t-0 offsets: start=5 lso=5 hw=7
        B/t-0 log: 5-6:k12@13
        B/t-0 offsets: start=5 lso=5 hw=7
      - do: consume g A/t-0
        A/t-0 group g: "7"
        g reads: "6"
      - do: leave g
        A/t-0 group g: "5"
      - do: stop t in toA
        A/t-0 lme: '@13'
        A/t-0 log: 5-6:k12@13 7:abort@24 8:reset@24
        A/t-0 offsets: start=5 lso=9 hw=9
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=172800000
      - do: abort txB
        B/t-0 log: 5-6:k12@13 7:abort@13
        B/t-0 offsets: start=5 lso=8 hw=8
      - do: start t in toA
        A/t-0 log: 5-6:k12@13 7:abort@13
        A/t-0 offsets: start=5 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 5-6:k12@13 7:abort@13 8-10:k10@13
        A/t-0 offsets: start=5 lso=11 hw=11
        B/t-0 log: 5-6:k12@13 7:abort@13 8-10:k10@13
        B/t-0 offsets: start=5 lso=11 hw=11
      - do: produce pB B/t-0 4
        A/t-0 log: 5-6:k12@13 7:abort@13 8-14:k10@13
        A/t-0 offsets: start=5 lso=15 hw=15
        B/t-0 log: 5-6:k12@13 7:abort@13 8-14:k10@13
        B/t-0 offsets: start=5 lso=15 hw=15
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 log: 5-6:k12@13 7:abort@13 8-14:k10@13 15:reset@24
        A/t-0 offsets: start=5 lso=16 hw=16
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "16"
        g reads: "15"
      - do: leave g
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=16 lso=16 hw=16
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 5-6:k12@13 7:abort@13 8-16:k10@13
        B/t-0 offsets: start=5 lso=17 hw=17
      - do: reset-offset g B/t-0 to=1
        B/t-0 group g: "1"
      - do: wait 5s
