schema: mirrorsim.evidence/1
scenario: seed-730074
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 3
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-6:k9@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: produce pA A/t-0 4 batch=2
        result: REQUEST_TIMED_OUT
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: wait 5s
