schema: mirrorsim.evidence/1
scenario: seed-730004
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
      - do: delete-records A/t-0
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
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0
        A/t-0 offsets: start=0 lso=4 hw=5
        B/t-0 log: 0-3:k9@0 4:k11@0
        B/t-0 offsets: start=0 lso=4 hw=5
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: abort txA
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0
        A/t-0 offsets: start=0 lso=6 hw=7
      - do: start t in toB
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0
        B/t-0 offsets: start=0 lso=6 hw=7
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0
        A/t-0 offsets: start=0 lso=6 hw=10
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0
        B/t-0 offsets: start=0 lso=6 hw=10
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0 10:abort@11 11:reset@11
        B/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
      - do: start t in toA
        A/t-0 group g: "10"
        A/t-0 log: 10:abort@11 11:reset@11
        A/t-0 offsets: start=10 lso=12 hw=12
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 10:abort@11 11:reset@11 12:k12@12
        A/t-0 offsets: start=10 lso=12 hw=13
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0 10:abort@11 11:reset@11
          12:k12@12
        B/t-0 offsets: start=0 lso=12 hw=13
      - do: commit txB
        A/t-0 log: 10:abort@11 11:reset@11 12:k12@12 13:commit@12
        A/t-0 offsets: start=10 lso=14 hw=14
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0 10:abort@11 11:reset@11
          12:k12@12 13:commit@12
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 10:abort@11 11:reset@11 12:k12@12 13:commit@12 14:reset@23
        A/t-0 offsets: start=10 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3
        A/t-0 log: 10:abort@11 11:reset@11 12:k12@12 13:commit@12 14:reset@23 15-17:k9@23
        A/t-0 offsets: start=10 lso=18 hw=18
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-3:k9@0 4:k11@0 5:abort@0 6:k11@0 7-9:k9@0 10:abort@11 11:reset@11
          12:k12@12 13:commit@12 14-17:k10@12
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: start t in toA
        A/t-0 log: 10:abort@11 11:reset@11 12:k12@12 13:commit@12 14-17:k10@12
        A/t-0 state: MIRRORING
      - do: abort txA on A
      - do: wait 5s
