schema: mirrorsim.evidence/1
scenario: seed-730159
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "2"
        B/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
      - do: resume t in toB
        B/t-0 log: 0-1:k9@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11
        A/t-0 offsets: start=0 lso=6 hw=8
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "8"
        B/t-0 group g: "8"
        g reads: "6"
      - do: leave g on B
      - do: commit txB
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
        A/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22 10-12:k9@22
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22 10-16:k9@22
        A/t-0 offsets: start=0 lso=17 hw=17
      - do: config t on B retention.ms=
      - do: start t in toB
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22 10-16:k9@22
        B/t-0 offsets: start=0 lso=17 hw=17
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22 10-16:k9@22 17:reset@33
        B/t-0 offsets: start=0 lso=18 hw=18
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "18"
        g reads: "13"
      - do: leave g on B
      - do: consume g B/t-0
      - do: leave g on B
      - do: commit txA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4:abort@11 5:reset@11 6-7:k12@11 8:commit@11
          9:reset@22 10-16:k9@22 17:commit@23
        A/t-0 offsets: start=0 lso=18 hw=18
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: wait 5s
