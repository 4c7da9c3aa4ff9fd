schema: mirrorsim.evidence/1
scenario: seed-730120
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 log: 0-1:k9@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
      - do: abort txA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0
        A/t-0 offsets: start=0 lso=7 hw=8
      - do: delete toB
        B/t-0 lme: ""
        B/t-0 state: ""
      - do: start t in toB
        result: UNKNOWN_CLUSTER_MIRROR
      - do: abort txA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0 9-11:k9@0
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0 9-14:k9@0
        A/t-0 offsets: start=0 lso=15 hw=15
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0 9-18:k9@0
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0 9-18:k9@0
          19:k11@0
        A/t-0 offsets: start=0 lso=19 hw=20
      - do: config t on B retention.ms=
      - do: abort txA on A
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@0 5-6:k9@0 7:k11@0 8:abort@0 9-18:k9@0
          19:k11@0 20:abort@0
        A/t-0 offsets: start=0 lso=21 hw=21
      - do: wait 5s
