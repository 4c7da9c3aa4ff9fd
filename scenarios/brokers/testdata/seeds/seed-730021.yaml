schema: mirrorsim.evidence/1
scenario: seed-730021
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: produce txB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: abort txB
        B/t-0 log: 0:reset@11 1:abort@11
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: elect B/t-0
      - do: produce pA A/t-0 3
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 log: 0:reset@11 1:abort@11
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 group g: "1"
        B/t-0 state: FAILED
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12 5:reset@133
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
        B/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12 5:reset@133
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "6"
        B/t-0 group g: "6"
        g reads: "3"
      - do: leave g
      - do: elect B/t-0
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce txA A/t-0 2
        A/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12 5:reset@133 6-7:k11@133
        A/t-0 offsets: start=0 lso=6 hw=8
        B/t-0 log: 0:reset@11 1:abort@11 2-4:k10@12 5:reset@133 6-7:k11@133
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=8 lso=8 hw=8
        B/t-0 group g: "8"
        B/t-0 log: empty
        B/t-0 offsets: start=8 lso=8 hw=8
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@133'
        B/t-0 log: 8:abort@145 9:reset@145
        B/t-0 offsets: start=8 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "10"
      - do: leave g on B
      - do: consume g B/t-0
      - do: leave g on B
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: consume g A/t-0
        A/t-0 group g: "8"
      - do: leave g
      - do: abort txA on A
        A/t-0 log: 8:abort@133
        A/t-0 offsets: start=8 lso=9 hw=9
      - do: wait 5s
