schema: mirrorsim.evidence/1
scenario: seed-730088
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-2:k9@0 3-4:k11@1
        A/t-0 offsets: start=0 lso=3 hw=5
      - do: delete-topics t on A
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
      - do: resume t in toB
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: produce pA A/t-0 2
        result: REQUEST_TIMED_OUT
      - do: produce pA A/t-0 2 batch=2
        result: REQUEST_TIMED_OUT
      - do: abort txA on A
      - do: wait 5s
