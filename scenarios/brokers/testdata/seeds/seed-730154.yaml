schema: mirrorsim.evidence/1
scenario: seed-730154
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@1
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@1
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@1 2-3:k11@1
        A/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 log: 0-1:k9@1 2-3:k11@1
        B/t-0 offsets: start=0 lso=2 hw=4
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1
        A/t-0 offsets: start=0 lso=2 hw=7
        B/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1
        B/t-0 offsets: start=0 lso=2 hw=7
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "9"
        g reads: "7"
      - do: leave g on B
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-7:k9@1
        A/t-0 offsets: start=0 lso=2 hw=8
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12
        B/t-0 offsets: start=0 lso=9 hw=10
      - do: start t in toA
        A/t-0 group g: "9"
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12
        A/t-0 offsets: start=0 lso=9 hw=10
        A/t-0 state: MIRRORING
      - do: commit txB
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12 10:commit@12
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12 10:commit@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12 10:commit@12
          11:reset@23
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: commit txA
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12 10:commit@12
          11:reset@23 12:commit@23
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@1 2-3:k11@1 4-6:k9@1 7:abort@12 8:reset@12 9:k12@12 10:commit@12
          11:reset@23 12:commit@23 13-14:k9@23
        A/t-0 offsets: start=0 lso=15 hw=15
      - do: elect B/t-0
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=15 lso=15 hw=15
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: wait 5s
