schema: mirrorsim.evidence/1
scenario: seed-730047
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
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 1
        A/t-0 log: 0-2:k9@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
      - do: elect A/t-0
      - do: delete-topics t on A
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
      - do: resume t in toB
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: FAILED
      - do: reset-offset g B/t-0 to=1
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@0'
        A/t-0 log: 0-2:k9@0 3:reset@638
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: elect A/t-0
      - do: produce pB B/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: abort txA on A
        A/t-0 log: 0-2:k9@0 3:reset@638 4:abort@639
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
