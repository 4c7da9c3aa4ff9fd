schema: mirrorsim.evidence/1
scenario: seed-730079
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: resume t in toB
        B/t retention.ms: "86400000"
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-3:k9@0 4:reset@11 5-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: elect B/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@2
        A/t-0 offsets: start=0 lso=4 hw=5
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-3:k9@0 4:k11@2 5:k9@2
        A/t-0 offsets: start=0 lso=4 hw=6
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        B/t-0 log: 0-3:k9@0 4:k11@2 5:k9@2
        B/t-0 offsets: start=0 lso=4 hw=6
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2
        A/t-0 offsets: start=0 lso=4 hw=8
        B/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2
        B/t-0 offsets: start=0 lso=4 hw=8
      - do: abort txA
        A/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2
        A/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "9"
        g reads: "8"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "9"
        B/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@2'
        B/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2 9:reset@12
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2 9:reset@12 10-11:k10@12
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2 9:reset@12 10-14:k10@12
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@2 5-7:k9@2 8:abort@2 9:k11@2
        A/t-0 offsets: start=0 lso=9 hw=10
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
      - do: delete-topics t on A
        A/t retention.ms: ""
        A/t-0 group g: ""
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: start t in toA
        A/t retention.ms: "86400000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-0 state: FAILED
      - do: config t on B retention.ms=172800000
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect A/t-0
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: abort txA on A
      - do: abort txB on B
      - do: wait 5s
