schema: mirrorsim.evidence/1
scenario: seed-730042
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 1
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-2:k9@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "4"
        g reads: "3"
      - do: leave g on B
      - do: produce pB B/t-0 1
        B/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pA A/t-0 2
        A/t-0 log: 0-2:k9@0 3-4:k9@1
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 0-2:k9@0 3:reset@11 4:k10@11
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "5"
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
      - do: produce pB B/t-0 1 batch=2
        A/t-0 log: 0-2:k9@0 3:reset@11 4-5:k10@11
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-2:k9@0 3:reset@11 4-5:k10@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-2:k9@0 3:reset@11 4-5:k10@11 6:reset@22
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=6 lso=6 hw=6
      - do: consume g B/t-0
        B/t-0 group g: "6"
      - do: leave g on B
      - do: wait 5s
