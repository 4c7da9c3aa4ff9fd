schema: mirrorsim.evidence/1
scenario: seed-730059
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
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
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: stop t in toB
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:reset@11
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 1
        B/t-0 log: 0:k9@0 1:reset@11 2:k10@11
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k9@0 1-4:k9@2
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2
        A/t-0 offsets: start=0 lso=5 hw=6
      - do: start t in toB
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2
        B/t-0 offsets: start=0 lso=5 hw=6
        B/t-0 state: MIRRORING
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-9:k9@2
        A/t-0 offsets: start=0 lso=5 hw=10
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-9:k9@2
        B/t-0 offsets: start=0 lso=5 hw=10
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2
        A/t-0 offsets: start=0 lso=5 hw=13
      - do: produce pB B/t-0 3
        result: READ_ONLY_TOPIC
      - do: resume t in toB
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2
        B/t-0 offsets: start=0 lso=5 hw=13
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@2'
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11
        B/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-16:k9@2
        A/t-0 offsets: start=0 lso=5 hw=17
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-17:k9@2
        A/t-0 offsets: start=0 lso=5 hw=18
      - do: start t in toA
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
        A/t-0 offsets: start=0 lso=18 hw=18
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11
        A/t-0 offsets: start=0 lso=18 hw=20
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11
        B/t-0 offsets: start=0 lso=18 hw=20
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:abort@22 21:reset@22
        A/t-0 offsets: start=0 lso=22 hw=22
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:abort@22 21:reset@22 22-24:k9@22
        A/t-0 offsets: start=0 lso=25 hw=25
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:abort@22 21:reset@22 22-27:k9@22
        A/t-0 offsets: start=0 lso=28 hw=28
      - do: produce pB B/t-0 1
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:k10@11
        B/t-0 offsets: start=0 lso=18 hw=21
      - do: abort txA on A
        A/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:abort@22 21:reset@22 22-27:k9@22 28:abort@22
        A/t-0 offsets: start=0 lso=29 hw=29
      - do: abort txB on B
        B/t-0 log: 0:k9@0 1-4:k9@2 5:k11@2 6-12:k9@2 13:abort@11 14:reset@11 15-17:k10@11
          18-19:k12@11 20:k10@11 21:abort@11
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: wait 5s
