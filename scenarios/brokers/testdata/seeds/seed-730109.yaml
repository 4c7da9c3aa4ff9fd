schema: mirrorsim.evidence/1
scenario: seed-730109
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
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1-4:k9@0
        A/t-0 offsets: start=0 lso=0 hw=5
        B/t-0 log: 0:k11@0 1-4:k9@0
        B/t-0 offsets: start=0 lso=0 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@11 6:reset@11 7-10:k10@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: elect B/t-0
      - do: consume g A/t-0
        A/t-0 group g: "5"
        g reads: "5"
      - do: leave g
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
      - do: start t in toA
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@11 6:reset@11 7-10:k10@11
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "11"
        B/t-0 group g: "11"
        g reads: "14"
      - do: leave g on B
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k11@0 1-4:k9@0 5:abort@11 6:reset@11 7-10:k10@11 11:reset@23
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "12"
      - do: leave g
      - do: elect B/t-0
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:k11@0 1-4:k9@0 5:abort@11 6:reset@11 7-10:k10@11 11-13:k10@13
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: delete toA
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: abort txA on A
      - do: wait 5s
