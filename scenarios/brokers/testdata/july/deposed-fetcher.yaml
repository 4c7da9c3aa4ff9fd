schema: mirrorsim.evidence/1
scenario: seed-730133
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [diverged, wrong-state]
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 log: 0-2:k9@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: config t on B retention.ms=
      - do: elect B/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@12 5:reset@12
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "6"
        g reads: "4"
      - do: leave g on B
      - do: produce txB B/t-0 2
        B/t-0 log: 0-2:k9@0 3:k11@0 4:abort@12 5:reset@12 6-7:k12@12
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: abort txA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 follower: 0-2:k9@0 3:k11@0 4:abort@12
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0 5:k11@0
        A/t-0 offsets: start=0 lso=5 hw=6
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect A/t-0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0 5:k11@0 6:k9@1
        A/t-0 offsets: start=0 lso=5 hw=7
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: commit txB
      - do: abort txA
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0 5:k11@0 6:k9@1 7:abort@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-2:k9@0 3:k11@0 4:abort@0 5:k11@0 6:k9@1 7:abort@1 8-9:k9@1
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in toA
        A/t-0 group g: "6"
        A/t-0 state: FAILED
      - do: wait 5s
