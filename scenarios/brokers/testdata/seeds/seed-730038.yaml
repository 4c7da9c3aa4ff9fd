schema: mirrorsim.evidence/1
scenario: seed-730038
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
      - do: consume g A/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
      - do: leave g
      - do: consume g B/t-0
      - do: leave g on B
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:reset@12 1-4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
      - do: config t on A retention.ms=
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@1
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 log: 0:reset@12 1-4:k10@12
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: elect B/t-0
      - do: start t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0:reset@12 1-4:k10@12 5:reset@23
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:reset@12 1-4:k10@12 5:reset@23 6-9:k9@23
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=5 lso=5 hw=5
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 log: empty
        A/t-0 offsets: start=5 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 4
        A/t-0 log: 5-8:k10@14
        A/t-0 offsets: start=5 lso=9 hw=9
        B/t-0 log: 5-8:k10@14
        B/t-0 offsets: start=5 lso=9 hw=9
      - do: produce pB B/t-0 4 batch=2
        A/t-0 log: 5-12:k10@14
        A/t-0 offsets: start=5 lso=13 hw=13
        B/t-0 log: 5-12:k10@14
        B/t-0 offsets: start=5 lso=13 hw=13
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 1
        B/t-0 log: 5-12:k10@14 13:k12@14
        B/t-0 offsets: start=5 lso=13 hw=14
      - do: start t in toB
        B/t-0 state: FAILED
      - do: resume t in toA
        A/t-0 log: 5-12:k10@14 13:k12@14
        A/t-0 offsets: start=5 lso=13 hw=14
        A/t-0 state: MIRRORING
      - do: delete toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@14'
        A/t-0 log: 5-12:k10@14 13:k12@14 14:abort@573 15:reset@573
        A/t-0 offsets: start=5 lso=16 hw=16
        A/t-0 state: STOPPED
        B/t-0 log: 5-12:k10@14 13:k12@14 14:abort@573 15:reset@573
        B/t-0 offsets: start=5 lso=16 hw=16
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: abort txB on B
      - do: wait 5s
