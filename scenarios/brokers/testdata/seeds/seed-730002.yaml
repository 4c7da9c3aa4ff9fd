schema: mirrorsim.evidence/1
scenario: seed-730002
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
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-3:k9@0 4:reset@11 5-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=9 lso=9 hw=9
      - do: consume g A/t-0
        A/t-0 group g: "4"
        g reads: "4"
      - do: leave g
      - do: delete-topics t on A
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: start t in toA
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: FAILED
      - do: consume g B/t-0
        B/t-0 group g: "9"
      - do: leave g on B
      - do: produce pA A/t-0 4 batch=2
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txB on B
      - do: wait 5s
