schema: mirrorsim.evidence/1
scenario: seed-730022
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
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-2:k9@1
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-2:k9@1
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: elect B/t-0
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 4
        A/t-0 log: 0-6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: start t in toA
        A/t retention.ms: "172800000"
        A/t-0 state: FAILED
      - do: config t on B retention.ms=172800000
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on A retention.ms=
      - do: consume g B/t-0
        A/t-0 group g: "3"
        B/t-0 group g: "3"
        g reads: "3"
      - do: leave g on B
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        A/t-0 log: 0-2:k9@1 3:reset@13
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: MIRRORING
        B/t-0 lme: '@1'
        B/t-0 log: 0-2:k9@1 3:reset@13
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: consume g B/t-0
        A/t-0 group g: "4"
        B/t-0 group g: "4"
      - do: leave g on B
      - do: produce txA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: abort txB on B
        A/t-0 log: 0-2:k9@1 3:reset@13 4:abort@13
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-2:k9@1 3:reset@13 4:abort@13
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: abort txA on A
      - do: wait 5s
