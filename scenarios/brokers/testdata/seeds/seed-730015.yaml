schema: mirrorsim.evidence/1
scenario: seed-730015
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: resume t in toB
        B/t-0 log: 0-2:k9@0 3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-2:k9@0 3:k9@1 4:reset@11 5-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1
        A/t-0 offsets: start=0 lso=4 hw=5
      - do: start t in toB
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1
        B/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5:k9@1
        A/t-0 offsets: start=0 lso=4 hw=6
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5:k9@1
        B/t-0 offsets: start=0 lso=4 hw=6
      - do: stop t in toB
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5:k9@1 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: config t on B retention.ms=
        B/t retention.ms: ""
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-6:k9@1
        A/t-0 offsets: start=0 lso=4 hw=7
      - do: produce pA A/t-0 2
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-8:k9@1
        A/t-0 offsets: start=0 lso=4 hw=9
      - do: start t in toB
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-8:k9@1
        B/t-0 offsets: start=0 lso=4 hw=9
        B/t-0 state: MIRRORING
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1
        A/t-0 offsets: start=0 lso=4 hw=13
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1
        B/t-0 offsets: start=0 lso=4 hw=13
      - do: stop t in toB
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1 13:abort@11 14:reset@11
        B/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1 13:abort@11 14:reset@11 15-16:k12@11
        B/t-0 offsets: start=0 lso=15 hw=17
      - do: commit txA
        A/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1 13:commit@1
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=14 lso=14 hw=14
      - do: produce pB B/t-0 4
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1 13:abort@11 14:reset@11 15-16:k12@11
          17-20:k10@11
        B/t-0 offsets: start=0 lso=15 hw=21
      - do: config t on B retention.ms=
      - do: abort txB on B
        B/t-0 log: 0-2:k9@0 3:k9@1 4:k11@1 5-12:k9@1 13:abort@11 14:reset@11 15-16:k12@11
          17-20:k10@11 21:abort@11
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: wait 5s
