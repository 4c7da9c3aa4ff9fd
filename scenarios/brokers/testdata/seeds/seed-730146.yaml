schema: mirrorsim.evidence/1
scenario: seed-730146
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@1
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k9@1
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k9@1 1:reset@12
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@1
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=2 lso=2 hw=2
      - do: start t in toA
        A/t-0 state: MIRRORING
        A/t-1 log: 0:reset@11
        A/t-1 offsets: start=0 lso=1 hw=1
        A/t-1 state: MIRRORING
      - do: elect B/t-0
      - do: produce pB B/t-0 1
        A/t-0 log: 2:k10@13
        A/t-0 offsets: start=2 lso=3 hw=3
        B/t-0 log: 2:k10@13
        B/t-0 offsets: start=2 lso=3 hw=3
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@13'
        A/t-0 log: 2:k10@13 3:reset@23
        A/t-0 offsets: start=2 lso=4 hw=4
        A/t-0 state: STOPPED
        A/t-1 lme: '@11'
        A/t-1 log: 0:reset@11 1:reset@22
        A/t-1 offsets: start=0 lso=2 hw=2
        A/t-1 state: STOPPED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 2:k10@13 3:reset@23 4-7:k9@23
        A/t-0 offsets: start=2 lso=8 hw=8
      - do: config t on A retention.ms=
      - do: produce pB B/t-0 4
        B/t-0 log: 2-6:k10@13
        B/t-0 offsets: start=2 lso=7 hw=7
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 2-9:k10@13
        B/t-0 offsets: start=2 lso=10 hw=10
      - do: wait 5s
