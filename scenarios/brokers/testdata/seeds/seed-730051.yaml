schema: mirrorsim.evidence/1
scenario: seed-730051
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@0
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on B retention.ms=
      - do: abort txA
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0
        A/t-0 offsets: start=0 lso=6 hw=7
      - do: abort txA on A
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7:abort@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: wait 5s
