schema: mirrorsim.evidence/1
scenario: seed-730070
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
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 2-4:k9@0
        A/t-0 offsets: start=2 lso=2 hw=5
        B/t-0 log: 2-4:k9@0
        B/t-0 offsets: start=2 lso=5 hw=5
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "2"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 2-4:k9@0 5:reset@11
        B/t-0 offsets: start=2 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11
        B/t-0 offsets: start=2 lso=8 hw=8
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: abort txA
        A/t-0 log: 2-4:k9@0 5:abort@0
        A/t-0 offsets: start=2 lso=6 hw=6
      - do: start t in toA
        A/t-0 group g: "2"
        A/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11
        A/t-0 offsets: start=2 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11
        A/t-0 offsets: start=2 lso=8 hw=10
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11
        B/t-0 offsets: start=2 lso=8 hw=10
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 2
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11
        B/t-0 offsets: start=2 lso=8 hw=12
      - do: abort txB
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
        B/t-0 offsets: start=2 lso=13 hw=13
      - do: resume t in toA
        A/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
        A/t-0 offsets: start=2 lso=13 hw=13
        A/t-0 state: MIRRORING
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 state: FAILED
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
          13:reset@110
        A/t-0 offsets: start=2 lso=14 hw=14
        A/t-0 state: STOPPED
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
          13:reset@110
        B/t-0 offsets: start=2 lso=14 hw=14
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
          13:reset@110 14-15:k11@111
        A/t-0 offsets: start=2 lso=14 hw=16
        B/t-0 log: 2-4:k9@0 5:reset@11 6-7:k10@11 8-9:k12@11 10-11:k10@11 12:abort@11
          13:reset@110 14-15:k11@111
        B/t-0 offsets: start=2 lso=14 hw=16
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: config t on B retention.ms=172800000
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: config t on A retention.ms=
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=16 lso=16 hw=16
        B/t-0 group g: "16"
        B/t-0 log: empty
        B/t-0 offsets: start=16 lso=16 hw=16
      - do: start t in toA
        A/t-0 group g: "16"
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 16:abort@209 17:reset@209
        A/t-0 offsets: start=16 lso=18 hw=18
        A/t-0 state: MIRRORING
        B/t-0 log: 16:abort@209 17:reset@209
        B/t-0 offsets: start=16 lso=18 hw=18
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        A/t-0 group g: "18"
        B/t-0 group g: "18"
      - do: leave g on B
      - do: elect B/t-0
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: elect A/t-0
      - do: abort txA on A
      - do: wait 5s
