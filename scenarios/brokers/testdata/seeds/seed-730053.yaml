schema: mirrorsim.evidence/1
scenario: seed-730053
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state]
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2-5:k9@0
        B/t-0 offsets: start=0 lso=0 hw=6
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2-8:k9@0
        A/t-0 offsets: start=0 lso=0 hw=9
        B/t-0 log: 0-1:k11@0 2-8:k9@0
        B/t-0 offsets: start=0 lso=0 hw=9
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2-9:k9@0
        A/t-0 offsets: start=0 lso=0 hw=10
        B/t-0 log: 0-1:k11@0 2-9:k9@0
        B/t-0 offsets: start=0 lso=0 hw=10
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: commit txA
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0
        A/t-0 offsets: start=0 lso=11 hw=11
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0 11:reset@11
        B/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "12"
        g reads: "10"
      - do: leave g on B
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0 11:k11@0
        A/t-0 offsets: start=0 lso=11 hw=12
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0 11:k11@0 12:abort@0
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: start t in toA
        A/t-0 group g: "12"
        A/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0 11:reset@11
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: stop t in toA
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=12 lso=12 hw=12
      - do: produce pB B/t-0 2
        B/t-0 log: 0-1:k11@0 2-9:k9@0 10:commit@0 11:reset@11 12-13:k10@12
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: start t in toB
        B/t-0 state: FAILED
      - do: elect A/t-0
      - do: elect A/t-0
      - do: produce pB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: consume g B/t-0
        B/t-0 group g: "14"
        g reads: "12"
      - do: leave g on B
        B/t-0 group g: "12"
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: elect A/t-0
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: abort txB on B
      - do: wait 5s
