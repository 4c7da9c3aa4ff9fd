schema: mirrorsim.evidence/1
scenario: seed-730119
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1:k9@0
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0:k11@0 1:k9@0
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        B/t-0 state: FAILED
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: abort txA on A
      - do: wait 5s
        A/t-0 state: MIRRORING
