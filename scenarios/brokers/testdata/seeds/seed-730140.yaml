schema: mirrorsim.evidence/1
scenario: seed-730140
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1-2:k9@0
        A/t-0 offsets: start=0 lso=0 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0 1-2:k9@0
        B/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=2
        B/t-0 group g: "2"
      - do: elect A/t-0
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 group g: "2"
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11
        A/t-0 offsets: start=0 lso=8 hw=9
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: abort txB
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11 9:abort@11
        A/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11 9:abort@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11 9:abort@11
          10:reset@22
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1-2:k9@0 3:abort@0 4-6:k9@0 7:reset@11 8:k12@11 9:abort@11
          10:reset@22 11:k9@23
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: consume g B/t-0
        B/t-0 group g: "10"
        g reads: "5"
      - do: leave g on B
      - do: config t on B retention.ms=
      - do: delete toA
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: wait 5s
