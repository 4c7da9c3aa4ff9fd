schema: mirrorsim.evidence/1
scenario: seed-730007
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2:k11@0
        A/t-0 offsets: start=0 lso=2 hw=3
      - do: abort txA
        A/t-0 log: 0-1:k9@0 2:k11@0 3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11
        B/t-0 offsets: start=0 lso=3 hw=7
      - do: abort txB
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: start t in toA
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11
        A/t-0 offsets: start=0 lso=8 hw=9
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: produce pB B/t-0 4
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
        A/t-0 offsets: start=0 lso=8 hw=13
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
        B/t-0 offsets: start=0 lso=8 hw=13
      - do: config t on A retention.ms=
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22
        A/t-0 offsets: start=0 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-16:k9@22
        A/t-0 offsets: start=0 lso=17 hw=17
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-20:k9@22
        A/t-0 offsets: start=0 lso=21 hw=21
      - do: abort txB
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@11
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: config t on B retention.ms=172800000
      - do: start t in toB
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-20:k9@22
        B/t-0 offsets: start=0 lso=21 hw=21
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "21"
        B/t-0 group g: "21"
        g reads: "17"
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-20:k9@22 21:reset@33
        B/t-0 offsets: start=0 lso=22 hw=22
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-20:k9@22 21:reset@33 22-24:k10@33
        B/t-0 offsets: start=0 lso=25 hw=25
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=25 lso=25 hw=25
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@0 2:reset@11 3:k12@11 4-6:k10@11 7:abort@11 8:k12@11 9-12:k10@11
          13:abort@22 14:reset@22 15-21:k9@22
        A/t-0 offsets: start=0 lso=22 hw=22
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
