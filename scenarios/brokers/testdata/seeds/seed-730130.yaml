schema: mirrorsim.evidence/1
scenario: seed-730130
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    unjudged: true
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k11@0 2:k9@0
        A/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 log: 0-1:k11@0 2:k9@0
        B/t-0 offsets: start=0 lso=0 hw=3
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2-6:k9@0
        A/t-0 offsets: start=0 lso=0 hw=7
        B/t-0 log: 0-1:k11@0 2-6:k9@0
        B/t-0 offsets: start=0 lso=0 hw=7
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-6:k9@0 7:abort@11 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k11@0 2-6:k9@0 7:abort@11 8:reset@11 9-10:k12@11
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k11@0 2-8:k9@0
        A/t-0 offsets: start=0 lso=0 hw=9
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2-9:k9@0
        A/t-0 offsets: start=0 lso=0 hw=10
      - do: start t in toB
        B/t-0 log: 0-1:k11@0 2-9:k9@0
        B/t-0 offsets: start=0 lso=0 hw=10
        B/t-0 state: MIRRORING
      - do: start t in toA
        A/t-0 state: FAILED
      - do: produce pB B/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 1 batch=2
        result: READ_ONLY_TOPIC
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: abort txA on A
      - do: abort txB on B
      - do: wait 5s
