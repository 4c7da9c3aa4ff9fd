schema: mirrorsim.evidence/1
scenario: seed-730134
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pA A/t-0 2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@0 5:k11@1
        A/t-0 offsets: start=0 lso=5 hw=6
        B/t-0 log: 0-4:k9@0 5:k11@1
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce txB B/t-0 2
        B/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12
        B/t-0 offsets: start=0 lso=8 hw=10
      - do: abort txA
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@2
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: pause t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toA
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12
        A/t-0 offsets: start=0 lso=8 hw=10
        A/t-0 state: MIRRORING
      - do: abort txB
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12 11:reset@23
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12 11:reset@23
          12-15:k9@23
        A/t-0 offsets: start=0 lso=16 hw=16
      - do: produce pB B/t-0 3
        B/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12 11-13:k10@12
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: produce txA A/t-0 1
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12 11:reset@23
          12-15:k9@23 16:k11@23
        A/t-0 offsets: start=0 lso=16 hw=17
      - do: abort txA on A
        A/t-0 log: 0-4:k9@0 5:k11@1 6:abort@11 7:reset@11 8-9:k12@12 10:abort@12 11:reset@23
          12-15:k9@23 16:k11@23 17:abort@23
        A/t-0 offsets: start=0 lso=18 hw=18
      - do: wait 5s
