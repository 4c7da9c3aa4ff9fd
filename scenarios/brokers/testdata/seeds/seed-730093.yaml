schema: mirrorsim.evidence/1
scenario: seed-730093
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0:reset@11 1-2:k12@11
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@11 1-2:k12@11 3-6:k10@11
        B/t-0 offsets: start=0 lso=1 hw=7
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 4
        A/t-0 log: 0-7:k9@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: abort txB on B
        B/t-0 log: 0:reset@11 1-2:k12@11 3-6:k10@11 7:abort@11
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: wait 5s
