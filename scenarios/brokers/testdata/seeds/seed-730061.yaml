schema: mirrorsim.evidence/1
scenario: seed-730061
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k11@0 2-4:k9@1
        A/t-0 offsets: start=0 lso=0 hw=5
        B/t-0 log: 0-1:k11@0 2-4:k9@1
        B/t-0 offsets: start=0 lso=0 hw=5
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2-6:k9@1
        A/t-0 offsets: start=0 lso=0 hw=7
        B/t-0 log: 0-1:k11@0 2-6:k9@1
        B/t-0 offsets: start=0 lso=0 hw=7
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
        A/t-0 group g: "7"
        g reads: "7"
      - do: leave g
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: resume t in toB
        B/t-0 group g: "7"
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=2
        B/t-0 group g: "2"
      - do: consume g A/t-0
        A/t-0 group g: "8"
      - do: leave g
      - do: start t in toA
        A/t-0 group g: "2"
        A/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12
        A/t-0 offsets: start=0 lso=9 hw=11
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12
        B/t-0 offsets: start=0 lso=9 hw=11
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce txA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: consume g A/t-0
        A/t-0 group g: "11"
        g reads: "14"
      - do: leave g
        A/t-0 group g: "2"
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12 11:abort@23
          12:reset@23
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "13"
        g reads: "21"
      - do: leave g
      - do: consume g A/t-0
      - do: leave g
      - do: produce pB B/t-0 3
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12 11-13:k10@12
        B/t-0 offsets: start=0 lso=9 hw=14
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12 11-16:k10@12
        B/t-0 offsets: start=0 lso=9 hw=17
      - do: abort txB on B
        B/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12 11-16:k10@12
          17:abort@12
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: abort txA on A
        A/t-0 log: 0-1:k11@0 2-6:k9@1 7:abort@1 8:reset@12 9-10:k12@12 11:abort@23
          12:reset@23 13:abort@23
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: wait 5s
