schema: mirrorsim.evidence/1
scenario: seed-730001
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: consume g A/t-0
        A/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
      - do: leave g
      - do: config t on A retention.ms=
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-5:k10@11
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11
        A/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
        A/t-0 offsets: start=0 lso=10 hw=11
      - do: elect B/t-0
      - do: start t in toB
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
        B/t-0 offsets: start=0 lso=10 hw=11
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23
        A/t-0 offsets: start=0 lso=10 hw=13
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23
        B/t-0 offsets: start=0 lso=10 hw=13
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23 13:abort@34 14:reset@34
        B/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23 13:abort@34 14:reset@34 15:k12@34
        B/t-0 offsets: start=0 lso=15 hw=16
      - do: config t on A retention.ms=
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23 13:abort@23
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txB on B
        B/t-0 log: 0-1:k11@0 2:abort@11 3:reset@11 4-8:k10@11 9:reset@22 10:k11@23
          11-12:k9@23 13:abort@34 14:reset@34 15:k12@34 16:abort@34
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: wait 5s
