schema: mirrorsim.evidence/1
scenario: seed-730043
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
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@1
        A/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 log: 0:k11@1
        B/t-0 offsets: start=0 lso=0 hw=1
      - do: abort txA
        A/t-0 log: 0:k11@1 1:abort@1
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@1 1:abort@1
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@1 1:abort@1 2:reset@12
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@1 1:abort@1 2:reset@12 3-4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: elect B/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1
        A/t-0 offsets: start=0 lso=4 hw=6
      - do: start t in toB
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1
        B/t-0 offsets: start=0 lso=4 hw=6
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 state: MIRRORING
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
        A/t-0 state: FAILED
      - do: produce txA A/t-0 1
        A/t-0 state: MIRRORING
        result: READ_ONLY_TOPIC
      - do: start t in toA
        A/t-0 state: FAILED
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@1'
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: STOPPED
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
          9-10:k9@1852
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
          9-10:k9@1852
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: commit txA
        A/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
          9-10:k9@1852 11:abort@1852
        A/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 log: 0:k11@1 1:abort@1 2-3:k9@1 4-5:k11@1 6:abort@1 7:k9@1 8:reset@1852
          9-10:k9@1852 11:abort@1852
        B/t-0 offsets: start=0 lso=12 hw=12
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: config t on B retention.ms=
      - do: abort txB on B
      - do: wait 5s
