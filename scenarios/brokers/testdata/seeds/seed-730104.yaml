schema: mirrorsim.evidence/1
scenario: seed-730104
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-7:k9@0 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: config t on A retention.ms=
      - do: wait 5s
