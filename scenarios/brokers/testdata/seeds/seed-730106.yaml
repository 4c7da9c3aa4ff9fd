schema: mirrorsim.evidence/1
scenario: seed-730106
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce pB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-7:k10@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0 4:k9@0
        A/t-0 offsets: start=0 lso=3 hw=5
      - do: produce pB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: start t in toA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: consume g B/t-0
        A/t-0 group g: "9"
        B/t-0 group g: "9"
        g reads: "7"
      - do: leave g on B
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: config t on B retention.ms=172800000
      - do: resume t in toA
        A/t-0 state: MIRRORING
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9:reset@22
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9:reset@22 10-13:k9@22
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: consume g B/t-0
      - do: leave g on B
      - do: produce pB B/t-0 3
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-11:k10@12
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: start t in toA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-11:k10@12
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12
        A/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12 15:reset@22
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce txB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12 15:k12@12
        B/t-0 offsets: start=0 lso=15 hw=16
      - do: produce pB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12 15:k12@12
          16:k10@12
        B/t-0 offsets: start=0 lso=15 hw=17
      - do: abort txA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12 15:reset@22
          16:abort@23
        A/t-0 offsets: start=0 lso=17 hw=17
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@11 5:reset@11 6-8:k10@11 9-14:k10@12 15:k12@12
          16:k10@12 17:abort@12
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: wait 5s
