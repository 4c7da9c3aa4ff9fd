schema: mirrorsim.evidence/1
scenario: seed-730008
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-6:k9@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: delete-topics t on A
        A/t retention.ms: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: consume g A/t-0
      - do: leave g
      - do: reset-offset g A/t-0 to=2
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: create-partitions t on A partitions=2
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: start t in toA
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: FAILED
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
      - do: consume g B/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g on B
      - do: stop t in toA
        A/t-0 log: 0:reset@660
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "1"
      - do: leave g
      - do: elect B/t-0
        B/t-0 group g: "1"
        B/t-0 log: 0:reset@660
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on A retention.ms=86400000
      - do: produce txA A/t-0 2
        A/t-0 log: 0:reset@660 1-2:k11@660
        A/t-0 offsets: start=0 lso=1 hw=3
        B/t-0 log: 0:reset@660 1-2:k11@660
        B/t-0 offsets: start=0 lso=1 hw=3
      - do: stop t in toB
        B/t-0 lme: '@660'
        B/t-0 log: 0:reset@660 1-2:k11@660 3:abort@672 4:reset@672
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@660 1-2:k11@660 3:abort@672 4:reset@672 5-8:k10@672
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: abort txA
        A/t-0 log: 0:reset@660 1-2:k11@660 3:abort@660
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: abort txB on B
        B/t-0 log: 0:reset@660 1-2:k11@660 3:abort@672 4:reset@672 5-8:k10@672 9:abort@672
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: wait 5s
