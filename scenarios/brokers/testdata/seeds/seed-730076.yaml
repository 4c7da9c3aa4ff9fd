schema: mirrorsim.evidence/1
scenario: seed-730076
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=2 lso=2 hw=2
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
      - do: delete-topics t on A
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: consume g B/t-0
        B/t-0 group g: "2"
      - do: leave g on B
      - do: config t on A retention.ms=86400000
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: produce pA A/t-0 4 batch=2
        result: REQUEST_TIMED_OUT
      - do: start t in toB
      - do: delete-records A/t-0
        result: REQUEST_TIMED_OUT
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on B retention.ms=
      - do: produce pA A/t-0 4 batch=2
        result: REQUEST_TIMED_OUT
      - do: abort txA on A
      - do: wait 5s
