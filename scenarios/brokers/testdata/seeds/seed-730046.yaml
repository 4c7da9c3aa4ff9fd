schema: mirrorsim.evidence/1
scenario: seed-730046
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@0 5:k11@1
        A/t-0 offsets: start=0 lso=5 hw=6
        B/t-0 log: 0-4:k9@0 5:k11@1
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "6"
        g reads: "6"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "6"
        B/t-0 state: MIRRORING
      - do: delete-topics t on A
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: consume g B/t-0
      - do: leave g on B
      - do: commit txA
      - do: produce txA A/t-0 2
        result: REQUEST_TIMED_OUT
      - do: start t in toB
      - do: produce pA A/t-0 1 batch=2
        result: REQUEST_TIMED_OUT
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: consume g A/t-0
      - do: leave g
      - do: produce pA A/t-0 3 batch=2
        result: REQUEST_TIMED_OUT
      - do: start t in toA
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: FAILED
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: consume g B/t-0
      - do: leave g on B
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txA
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: wait 5s
