schema: mirrorsim.evidence/1
scenario: seed-730071
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0-6:k9@0
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 2
        A/t-0 log: 0-6:k9@0 7-8:k9@1
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=9 lso=9 hw=9
      - do: resume t in toB
        B/t-0 log: empty
        B/t-0 offsets: start=9 lso=9 hw=9
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 9:reset@11
        B/t-0 offsets: start=9 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 9:reset@11 10:k12@11
        B/t-0 offsets: start=9 lso=10 hw=11
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 9-10:k9@2
        A/t-0 offsets: start=9 lso=11 hw=11
      - do: start t in toA
        A/t-0 log: 9:reset@11 10:k12@11
        A/t-0 offsets: start=9 lso=10 hw=11
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "11"
        B/t-0 group g: "11"
        g reads: "1"
      - do: leave g on B
      - do: abort txB
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11
        A/t-0 offsets: start=9 lso=12 hw=12
        B/t-0 log: 9:reset@11 10:k12@11 11:abort@11
        B/t-0 offsets: start=9 lso=12 hw=12
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22
        A/t-0 offsets: start=9 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22
        A/t-0 offsets: start=9 lso=13 hw=15
      - do: produce pA A/t-0 2
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
        A/t-0 offsets: start=9 lso=13 hw=17
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: resume t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: start t in toB
        B/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
        B/t-0 offsets: start=9 lso=13 hw=17
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
          17:abort@33 18:reset@33
        B/t-0 offsets: start=9 lso=19 hw=19
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
          17:abort@33 18:reset@33 19:k10@33
        B/t-0 offsets: start=9 lso=20 hw=20
      - do: produce pA A/t-0 1
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
          17:k9@23
        A/t-0 offsets: start=9 lso=13 hw=18
      - do: abort txA on A
        A/t-0 log: 9:reset@11 10:k12@11 11:abort@11 12:reset@22 13-14:k11@22 15-16:k9@22
          17:k9@23 18:abort@23
        A/t-0 offsets: start=9 lso=19 hw=19
      - do: wait 5s
