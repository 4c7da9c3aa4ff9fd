schema: mirrorsim.evidence/1
scenario: seed-730094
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
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@1
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0-1:k9@1
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on B retention.ms=
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 4
        result: REQUEST_TIMED_OUT
      - do: produce pA A/t-0 4 batch=2
        result: REQUEST_TIMED_OUT
      - do: abort txB on B
      - do: wait 5s
