schema: mirrorsim.evidence/1
scenario: seed-730080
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
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: delete-records A/t-0
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0:reset@11 1-2:k10@11
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toA
        A/t-0 log: 0:reset@11 1-2:k10@11
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: config t on B retention.ms=172800000
      - do: consume g B/t-0
        A/t-0 group g: "3"
        B/t-0 group g: "3"
        g reads: "2"
      - do: leave g on B
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:reset@11 1-2:k10@11 3:reset@22
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: STOPPED
      - do: abort txA
        A/t-0 log: 0:reset@11 1-2:k10@11 3:reset@22 4:abort@22
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: config t on B retention.ms=
      - do: wait 5s
