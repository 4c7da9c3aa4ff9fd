schema: mirrorsim.evidence/1
scenario: seed-730078
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: abort txA
        A/t-0 log: 0:k11@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1:abort@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
      - do: elect A/t-0
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "6"
        g reads: "3"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k10@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0 4-5:k9@1
        A/t-0 offsets: start=0 lso=2 hw=6
      - do: abort txA on A
        A/t-0 log: 0:k11@0 1:abort@0 2-3:k11@0 4-5:k9@1 6:abort@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: wait 5s
