schema: mirrorsim.evidence/1
scenario: seed-730064
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=2 lso=2 hw=2
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 2:reset@11
        B/t-0 offsets: start=2 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "3"
      - do: leave g on B
      - do: produce pB B/t-0 2
        B/t-0 log: 2:reset@11 3-4:k10@11
        B/t-0 offsets: start=2 lso=5 hw=5
      - do: elect A/t-0
      - do: produce pA A/t-0 4
        A/t-0 log: 2-5:k9@1
        A/t-0 offsets: start=2 lso=6 hw=6
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=5 lso=5 hw=5
      - do: start t in toA
        A/t-0 log: empty
        A/t-0 offsets: start=5 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: config t on B retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: delete-topics t on B
        A/t-0 state: FAILED
        B/t retention.ms: ""
        B/t-0 group g: ""
        B/t-0 isr: ""
        B/t-0 lme: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 2
        result: REQUEST_TIMED_OUT
      - do: start t in toB
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t retention.ms: "86400000"
        B/t-0 isr: "2"
        B/t-0 lme: '@0'
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: FAILED
      - do: config t on A retention.ms=86400000
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: commit txB
        result: REQUEST_TIMED_OUT
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 4
        result: READ_ONLY_TOPIC
      - do: wait 5s
        B/t-0 state: MIRRORING
