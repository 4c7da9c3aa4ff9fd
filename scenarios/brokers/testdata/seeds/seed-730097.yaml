schema: mirrorsim.evidence/1
scenario: seed-730097
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 3:reset@11
        B/t-0 offsets: start=3 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 3:reset@11 4-5:k10@11
        B/t-0 offsets: start=3 lso=6 hw=6
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 3-5:k9@0
        A/t-0 offsets: start=3 lso=6 hw=6
      - do: consume g B/t-0
        B/t-0 group g: "6"
        g reads: "2"
      - do: leave g on B
      - do: wait 5s
