schema: mirrorsim.evidence/1
scenario: seed-730081
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 4
        A/t-0 log: 0-7:k9@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: resume t in toB
        B/t retention.ms: "86400000"
        B/t-0 log: 0-7:k9@0
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: produce txA A/t-0 1
        A/t-0 log: 0-7:k9@0 8:k11@0
        A/t-0 offsets: start=0 lso=8 hw=9
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-7:k9@0 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-7:k9@0 8:reset@11 9-11:k10@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: elect B/t-0
      - do: elect A/t-0
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: abort txA on A
        A/t-0 log: 0-7:k9@0 8:k11@0 9:abort@2
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: wait 5s
