schema: mirrorsim.evidence/1
scenario: seed-730031
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: consume g A/t-0
        A/t-0 group g: "2"
        B/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "3"
      - do: leave g on B
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@11 3-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pA A/t-0 4
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toA
        A/t-0 group g: "3"
        A/t-0 log: 0-1:k9@0 2:reset@11 3-5:k10@11
        A/t-0 state: MIRRORING
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@11 3-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce pB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: resume t in toA
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:reset@22
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:reset@22 9:k11@23
        A/t-0 offsets: start=0 lso=9 hw=10
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11
        A/t-0 offsets: start=0 lso=8 hw=9
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-11:k10@11
        A/t-0 offsets: start=0 lso=8 hw=12
        B/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-11:k10@11
        B/t-0 offsets: start=0 lso=8 hw=12
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11
        A/t-0 offsets: start=0 lso=8 hw=15
        B/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11
        B/t-0 offsets: start=0 lso=8 hw=15
      - do: stop t in toA
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11 15:abort@23
          16:reset@23
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: commit txA
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11 15:abort@23
          16:reset@23 17:commit@23
        A/t-0 offsets: start=0 lso=18 hw=18
      - do: reset-offset g B/t-0 to=0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11 15:abort@23
          16:reset@23 17:commit@23 18:k9@23
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: abort txB on B
        B/t-0 log: 0-1:k9@0 2:reset@11 3-7:k10@11 8:k12@11 9-14:k10@11 15:abort@11
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
