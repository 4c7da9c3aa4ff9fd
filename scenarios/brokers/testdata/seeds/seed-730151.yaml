schema: mirrorsim.evidence/1
scenario: seed-730151
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-lag]
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2:abort@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: elect B/t-0
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k9@1 4:reset@12
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k9@1 4:reset@12 5-7:k10@13
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 4:k9@1
        A/t-0 offsets: start=4 lso=5 hw=5
      - do: start t in toB
        B/t-0 log: 4:k9@1
        B/t-0 offsets: start=4 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: start t in toA
        A/t-0 state: FAILED
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: elect B/t-0
      - do: produce txA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: abort txA
      - do: abort txB on B
      - do: wait 5s
