schema: mirrorsim.evidence/1
scenario: seed-730035
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state]
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1:k9@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1:k9@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:reset@11
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:reset@11 4:k12@11
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: abort txB
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:reset@11 4:k12@11 5:abort@11
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "4"
        B/t-0 group g: "4"
        g reads: "3"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: consume g B/t-0
      - do: leave g on B
      - do: produce pB B/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: resume t in toB
        B/t-0 group g: "0"
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8-9:k11@1
        A/t-0 offsets: start=0 lso=8 hw=10
      - do: start t in toA
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8:reset@11
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8:reset@11 9-10:k10@11
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8:reset@11 9-10:k10@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: stop t in toA
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k11@0 1:k9@0 2:abort@0 3:k9@0 4-7:k9@1 8:reset@11 9-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: delete toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txA on A
      - do: wait 5s
