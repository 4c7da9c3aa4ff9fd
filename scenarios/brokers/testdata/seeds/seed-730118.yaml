schema: mirrorsim.evidence/1
scenario: seed-730118
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config, unexplained-partitions]
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1:k9@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0:k11@0 1:k9@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: commit txA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: elect B/t-0
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3-5:k9@0 6-7:k11@0
        A/t-0 offsets: start=0 lso=6 hw=8
      - do: start t in toA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12
        A/t-0 offsets: start=0 lso=7 hw=9
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12
        B/t-0 offsets: start=0 lso=7 hw=9
      - do: elect B/t-0
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 1
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9:k10@13
        B/t-0 offsets: start=0 lso=7 hw=10
      - do: resume t in toA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9:k10@13
        A/t-0 offsets: start=0 lso=7 hw=10
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@13'
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9:k10@13
          10:abort@23 11:reset@23
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: commit txA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9:k10@13
          10:abort@23 11:reset@23 12:commit@23
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9:k10@13
          10:abort@23 11:reset@23 12:commit@23 13-14:k9@23
        A/t-0 offsets: start=0 lso=15 hw=15
      - do: consume g B/t-0
        B/t-0 group g: "10"
        g reads: "8"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-11:k10@13
        B/t-0 offsets: start=0 lso=7 hw=12
      - do: start t in toA
        A/t-0 group g: "10"
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-11:k10@13
        A/t-0 offsets: start=0 lso=7 hw=12
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-13:k10@13
        A/t-0 offsets: start=0 lso=7 hw=14
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-13:k10@13
        B/t-0 offsets: start=0 lso=7 hw=14
      - do: consume g B/t-0
        A/t-0 group g: "14"
        B/t-0 group g: "14"
        g reads: "12"
      - do: leave g on B
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
        B/t-0 offsets: start=0 lso=7 hw=15
      - do: commit txB
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
          15:commit@13
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: resume t in toA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
          15:commit@13
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
          15:commit@13 16:reset@23
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
          15:commit@13 16:reset@23 17-19:k9@23
        A/t-0 offsets: start=0 lso=20 hw=20
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0:k11@0 1:k9@0 2:commit@0 3:reset@11 4-6:k10@11 7-8:k12@12 9-14:k10@13
          15:commit@13 16:k10@13
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: create-partitions t on B partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
      - do: wait 5s
