schema: mirrorsim.evidence/1
scenario: seed-730073
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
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
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1:k9@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0:k11@0 1:k9@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
        B/t-0 log: 0:k11@0 1-5:k9@0
        B/t-0 offsets: start=0 lso=0 hw=6
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-5:k9@0 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0:k11@0 1-5:k9@0 6:abort@11 7:reset@11 8-10:k10@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@0 1-5:k9@0 6:abort@11 7:reset@11 8-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 log: 0:k11@0 1-5:k9@0
        B/t-0 offsets: start=0 lso=0 hw=6
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "6"
        B/t-0 group g: "6"
        g reads: "6"
      - do: leave g
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1
        A/t-0 offsets: start=0 lso=0 hw=7
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1
        B/t-0 offsets: start=0 lso=0 hw=7
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: abort txA
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "7"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "8"
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=86400000
      - do: reset-offset g B/t-0 to=3
        B/t-0 group g: "3"
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:k11@1
        A/t-0 offsets: start=0 lso=8 hw=9
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:k11@1 9-11:k9@1
        A/t-0 offsets: start=0 lso=8 hw=12
      - do: start t in toA
        A/t-0 group g: "3"
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11
        A/t-0 offsets: start=0 lso=9 hw=10
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11
        B/t-0 offsets: start=0 lso=9 hw=10
      - do: commit txB
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11
        B/t-0 offsets: start=0 lso=11 hw=13
      - do: consume g B/t-0
        B/t-0 group g: "13"
        g reads: "14"
      - do: leave g on B
      - do: resume t in toA
        A/t-0 group g: "13"
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11
        A/t-0 offsets: start=0 lso=11 hw=13
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11 13:abort@22 14:reset@22
        A/t-0 offsets: start=0 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11 13:abort@22 14:reset@22 15-18:k9@22
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: commit txA
        A/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11 13:abort@22 14:reset@22 15-18:k9@22 19:commit@22
        A/t-0 offsets: start=0 lso=20 hw=20
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11 13-14:k10@11
        B/t-0 offsets: start=0 lso=11 hw=15
      - do: abort txB on B
        B/t-0 log: 0:k11@0 1-5:k9@0 6:k9@1 7:abort@1 8:reset@11 9:k12@11 10:commit@11
          11-12:k12@11 13-14:k10@11 15:abort@11
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
