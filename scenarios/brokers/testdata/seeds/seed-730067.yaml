schema: mirrorsim.evidence/1
scenario: seed-730067
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=5 lso=5 hw=5
      - do: produce txA A/t-0 2
        A/t-0 log: 0-3:k9@0 4-5:k11@0
        A/t-0 offsets: start=0 lso=4 hw=6
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 log: empty
        A/t-0 offsets: start=5 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 5-7:k10@11
        A/t-0 offsets: start=5 lso=5 hw=8
        B/t-0 log: 5-7:k10@11
        B/t-0 offsets: start=5 lso=8 hw=8
      - do: produce txB B/t-0 2
        A/t-0 log: 5-7:k10@11 8-9:k12@11
        A/t-0 offsets: start=5 lso=5 hw=10
        B/t-0 log: 5-7:k10@11 8-9:k12@11
        B/t-0 offsets: start=5 lso=8 hw=10
      - do: config t on A retention.ms=
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 5-7:k10@11 8-9:k12@11 10-11:abort@22 12:reset@22
        A/t-0 offsets: start=5 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: commit txA
        A/t-0 log: 5-7:k10@11 8-9:k12@11 10-11:abort@22 12:reset@22 13:commit@22
        A/t-0 offsets: start=5 lso=14 hw=14
      - do: produce pA A/t-0 1
        A/t-0 log: 5-7:k10@11 8-9:k12@11 10-11:abort@22 12:reset@22 13:commit@22 14:k9@22
        A/t-0 offsets: start=5 lso=15 hw=15
      - do: consume g B/t-0
        B/t-0 group g: "10"
        g reads: "5"
      - do: leave g on B
      - do: start t in toB
        B/t-0 group g: "5"
        B/t-0 log: 5-7:k10@11 8-9:k12@11 10-11:abort@22 12:reset@22 13:commit@22 14:k9@22
        B/t-0 offsets: start=5 lso=15 hw=15
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "15"
        B/t-0 group g: "15"
        g reads: "11"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
      - do: resume t in toB
        B/t-0 group g: "5"
        B/t-0 state: MIRRORING
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 state: MIRRORING
        B/t-0 state: FAILED
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: produce txA A/t-0 1
        A/t-0 state: FAILED
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 2
        result: READ_ONLY_TOPIC
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txB on B
      - do: abort txA on A
        A/t-0 state: MIRRORING
      - do: wait 5s
        A/t-0 state: FAILED
