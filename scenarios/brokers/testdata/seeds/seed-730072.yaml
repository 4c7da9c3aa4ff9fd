schema: mirrorsim.evidence/1
scenario: seed-730072
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=2 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=2 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 2:abort@0
        A/t-0 offsets: start=2 lso=3 hw=3
        B/t-0 log: 2:abort@0
        B/t-0 offsets: start=2 lso=3 hw=3
      - do: produce pA A/t-0 3
        A/t-0 log: 2:abort@0 3-5:k9@0
        A/t-0 offsets: start=2 lso=6 hw=6
        B/t-0 log: 2:abort@0 3-5:k9@0
        B/t-0 offsets: start=2 lso=6 hw=6
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 2:abort@0 3-5:k9@0 6:reset@11
        B/t-0 offsets: start=2 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: produce txB B/t-0 1
        B/t-0 log: 7:k12@11
        B/t-0 offsets: start=7 lso=7 hw=8
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: elect A/t-0
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 log: 7:k12@11
        A/t-0 offsets: start=7 lso=7 hw=8
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 7:k12@11 8-9:k10@11
        A/t-0 offsets: start=7 lso=7 hw=10
        B/t-0 log: 7:k12@11 8-9:k10@11
        B/t-0 offsets: start=7 lso=7 hw=10
      - do: produce pB B/t-0 3
        A/t-0 log: 7:k12@11 8-12:k10@11
        A/t-0 offsets: start=7 lso=7 hw=13
        B/t-0 log: 7:k12@11 8-12:k10@11
        B/t-0 offsets: start=7 lso=7 hw=13
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: consume g B/t-0
        B/t-0 group g: "13"
        g reads: "6"
      - do: leave g on B
      - do: abort txB
        B/t-0 log: 7:k12@11 8-12:k10@11 13:abort@11
        B/t-0 offsets: start=7 lso=14 hw=14
      - do: resume t in toA
        A/t-0 group g: "13"
        A/t-0 log: 7:k12@11 8-12:k10@11 13:abort@11
        A/t-0 offsets: start=7 lso=14 hw=14
        A/t-0 state: MIRRORING
      - do: delete-topics t on B
        A/t-0 state: FAILED
        B/t-0 group g: ""
        B/t-0 isr: ""
        B/t-0 lme: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pA A/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: produce txB B/t-0 1
        result: REQUEST_TIMED_OUT
      - do: start t in toB
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "2"
        B/t-0 lme: '@0'
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: FAILED
      - do: consume g A/t-0
      - do: leave g
      - do: produce txA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        A/t-1 state: FAILED
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on B retention.ms=
      - do: elect B/t-0
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: abort txB on B
      - do: abort txA on A
      - do: wait 5s
        B/t-0 state: MIRRORING
