schema: mirrorsim.evidence/1
scenario: seed-730041
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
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
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2-3:k9@0
        A/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 log: 0-1:k11@0 2-3:k9@0
        B/t-0 offsets: start=0 lso=0 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: resume t in toB
        B/t-0 group g: "0"
        B/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
        B/t-0 group g: "0"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:reset@12
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:reset@12 6-7:k10@12
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toA
        A/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:reset@12 6-7:k10@12
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: produce txB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:reset@12 6-7:k10@12 8-9:k12@13
        A/t-0 offsets: start=0 lso=8 hw=10
        B/t-0 log: 0-1:k11@0 2-3:k9@0 4:abort@0 5:reset@12 6-7:k10@12 8-9:k12@13
        B/t-0 offsets: start=0 lso=8 hw=10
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
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
      - do: elect B/t-0
        result: UNKNOWN_TOPIC_OR_PARTITION
      - do: delete-records A/t-0
      - do: abort txB on B
      - do: wait 5s
