schema: mirrorsim.evidence/1
scenario: seed-730055
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
        B/t-0 group g: "3"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=2
        B/t-0 group g: "2"
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "2"
      - do: leave g on B
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "3"
      - do: leave g
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 log: 0-3:k9@0 4:reset@11
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g B/t-0
        A/t-0 group g: "7"
        B/t-0 group g: "7"
        g reads: "5"
      - do: leave g on B
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11 7:reset@22
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11 7:reset@22 8:k9@23
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: produce pA A/t-0 3
        A/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11 7:reset@22 8-11:k9@23
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: elect A/t-0
      - do: wait 5s
