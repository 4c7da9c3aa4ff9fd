schema: mirrorsim.evidence/1
scenario: seed-730037
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@0
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: produce pA A/t-0 3
        A/t-0 log: 0-3:k9@0 4:k11@0 5-7:k9@0
        A/t-0 offsets: start=0 lso=4 hw=8
      - do: start t in toA
        A/t-0 log: empty
        A/t-0 offsets: start=7 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "7"
        B/t-0 group g: "7"
      - do: leave g on B
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 7-9:k10@11
        A/t-0 offsets: start=7 lso=7 hw=10
        B/t-0 log: 7-9:k10@11
        B/t-0 offsets: start=7 lso=10 hw=10
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: config t on B retention.ms=86400000
        B/t retention.ms: "86400000"
      - do: resume t in toA
        A/t retention.ms: "86400000"
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22
        A/t-0 offsets: start=7 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-14:k9@22
        A/t-0 offsets: start=7 lso=15 hw=15
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-16:k9@22
        A/t-0 offsets: start=7 lso=17 hw=17
      - do: produce txB B/t-0 1
        B/t-0 log: 7-9:k10@11 10:k12@11
        B/t-0 offsets: start=7 lso=10 hw=11
      - do: start t in toB
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-16:k9@22
        B/t-0 offsets: start=7 lso=17 hw=17
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22
        A/t-0 offsets: start=7 lso=20 hw=20
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22
        B/t-0 offsets: start=7 lso=20 hw=20
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: abort txA
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22
        A/t-0 offsets: start=7 lso=21 hw=21
      - do: produce txA A/t-0 2
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
        A/t-0 offsets: start=7 lso=21 hw=23
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: resume t in toB
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
        B/t-0 offsets: start=7 lso=21 hw=23
        B/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: elect B/t-0
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
          23:abort@34 24:reset@34
        B/t-0 offsets: start=7 lso=25 hw=25
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
          23:abort@34 24:reset@34 25-28:k10@34
        B/t-0 offsets: start=7 lso=29 hw=29
      - do: abort txA
        A/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
          23:abort@22
        A/t-0 offsets: start=7 lso=24 hw=24
      - do: config t on B retention.ms=172800000
      - do: abort txB
        B/t-0 log: 7-9:k10@11 10:abort@22 11:reset@22 12-19:k9@22 20:abort@22 21-22:k11@22
          23:abort@34 24:reset@34 25-28:k10@34 29:abort@34
        B/t-0 offsets: start=7 lso=30 hw=30
      - do: wait 5s
