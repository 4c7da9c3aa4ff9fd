schema: mirrorsim.evidence/1
scenario: seed-730124
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-1:k11@0 2:abort@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0
        A/t-0 offsets: start=0 lso=3 hw=4
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0
        B/t-0 offsets: start=0 lso=3 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-6:k9@0
        A/t-0 offsets: start=0 lso=3 hw=7
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-6:k9@0
        B/t-0 offsets: start=0 lso=3 hw=7
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-6:k9@0 7:abort@11 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "9"
        g reads: "6"
      - do: leave g on B
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-6:k9@0 7:abort@11 8:reset@11 9-10:k12@11
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-10:k9@0
        A/t-0 offsets: start=0 lso=3 hw=11
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-12:k9@0
        A/t-0 offsets: start=0 lso=3 hw=13
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txA on A
        A/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-12:k9@0 13:abort@0
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: abort txB on B
        B/t-0 log: 0-1:k11@0 2:abort@0 3:k11@0 4-6:k9@0 7:abort@11 8:reset@11 9-10:k12@11
          11:abort@11
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: wait 5s
