schema: mirrorsim.evidence/1
scenario: seed-730084
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config]
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=1 lso=1 hw=1
        B/t-0 log: empty
        B/t-0 offsets: start=1 lso=1 hw=1
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 1:reset@11
        B/t-0 offsets: start=1 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=86400000
        B/t retention.ms: "86400000"
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 1-4:k9@0
        A/t-0 offsets: start=1 lso=5 hw=5
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 1-5:k9@0
        A/t-0 offsets: start=1 lso=6 hw=6
      - do: start t in toA
        A/t retention.ms: "86400000"
        A/t-0 log: 1:reset@11
        A/t-0 offsets: start=1 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 1:reset@11 2:k12@11
        A/t-0 offsets: start=1 lso=2 hw=3
        B/t-0 log: 1:reset@11 2:k12@11
        B/t-0 offsets: start=1 lso=2 hw=3
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 1:reset@11 2:k12@11 3:abort@22 4:reset@22
        A/t-0 offsets: start=1 lso=5 hw=5
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 1:reset@11 2:k12@11 3:abort@22 4:reset@22 5-6:k11@22
        A/t-0 offsets: start=1 lso=5 hw=7
      - do: elect A/t-0
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: start t in toB
        B/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22
        B/t-0 offsets: start=3 lso=5 hw=7
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 1:reset@11 2:k12@11 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23
        A/t-0 offsets: start=1 lso=5 hw=11
        B/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23
        B/t-0 offsets: start=3 lso=5 hw=11
      - do: stop t in toB
        B/t-0 lme: '@23'
        B/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23 11:abort@34 12:reset@34
        B/t-0 offsets: start=3 lso=13 hw=13
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23 11:abort@34 12:reset@34
          13-16:k10@34
        B/t-0 offsets: start=3 lso=17 hw=17
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 1:reset@11 2:k12@11 3:abort@22 4:reset@22 5-6:k11@22 7-13:k9@23
        A/t-0 offsets: start=1 lso=5 hw=14
      - do: start t in toA
        A/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23 11:abort@34 12:reset@34
          13-16:k10@34
        A/t-0 offsets: start=3 lso=17 hw=17
        A/t-0 state: MIRRORING
      - do: abort txB on B
        A/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23 11:abort@34 12:reset@34
          13-16:k10@34 17:abort@34
        A/t-0 offsets: start=3 lso=18 hw=18
        B/t-0 log: 3:abort@22 4:reset@22 5-6:k11@22 7-10:k9@23 11:abort@34 12:reset@34
          13-16:k10@34 17:abort@34
        B/t-0 offsets: start=3 lso=18 hw=18
      - do: abort txA on A
      - do: wait 5s
