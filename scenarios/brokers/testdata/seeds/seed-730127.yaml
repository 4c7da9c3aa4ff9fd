schema: mirrorsim.evidence/1
scenario: seed-730127
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 0:k11@0 1:commit@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@0 1:commit@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: consume g A/t-0
        A/t-0 group g: "2"
        B/t-0 group g: "2"
        g reads: "1"
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: consume g A/t-0
      - do: leave g
      - do: start t in toA
        A/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11
        A/t-0 offsets: start=0 lso=3 hw=4
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11
        A/t-0 offsets: start=0 lso=3 hw=5
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11
        B/t-0 offsets: start=0 lso=3 hw=5
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11 5:abort@22 6:reset@22
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "7"
        g reads: "3"
      - do: leave g
      - do: produce pB B/t-0 4
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4-8:k10@11
        B/t-0 offsets: start=0 lso=3 hw=9
      - do: reset-offset g B/t-0 to=3
        B/t-0 group g: "3"
      - do: start t in toB
        B/t-0 group g: "7"
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11 5:abort@22 6:reset@22
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11 5:abort@22 6:reset@22
          7-10:k9@22
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@0 1:commit@0 2:reset@11 3:k12@11 4:k10@11 5:abort@22 6:reset@22
          7-10:k9@22
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=11 lso=11 hw=11
        B/t-0 group g: "11"
        B/t-0 log: empty
        B/t-0 offsets: start=11 lso=11 hw=11
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: FAILED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: reset-offset g B/t-0 to=3
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txB on B
      - do: wait 5s
