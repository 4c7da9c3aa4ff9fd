schema: mirrorsim.evidence/1
scenario: seed-1730019
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@1
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k9@1
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-3:k9@1
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: elect A/t-0
      - do: resume t in toB
        B/t-0 log: 0-3:k9@1
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-3:k9@1 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "5"
        g reads: "4"
      - do: leave g on B
      - do: elect A/t-0
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: elect B/t-0
      - do: start t in toA
        A/t-0 group g: "5"
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 4
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-12:k10@12
        A/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-12:k10@12
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: resume t in toA
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12
        A/t-0 offsets: start=0 lso=16 hw=16
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 1
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
        A/t-0 offsets: start=0 lso=17 hw=18
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22
        A/t-0 offsets: start=0 lso=17 hw=20
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-17:k10@12
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: produce pB B/t-0 4
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-21:k10@12
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: start t in toB
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22
        B/t-0 offsets: start=0 lso=17 hw=20
        B/t-0 state: MIRRORING
      - do: start t in toA
        A/t-0 state: FAILED
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22 20-22:k9@202
        A/t-0 offsets: start=0 lso=17 hw=23
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22 20-22:k9@202
        B/t-0 offsets: start=0 lso=17 hw=23
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: abort txA on A
        A/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22 20-22:k9@202 23:abort@202
        A/t-0 offsets: start=0 lso=24 hw=24
        B/t-0 log: 0-3:k9@1 4:reset@11 5-8:k10@11 9-15:k10@12 16:reset@22 17:k11@22
          18-19:k9@22 20-22:k9@202 23:abort@202
        B/t-0 offsets: start=0 lso=24 hw=24
      - do: abort txB on B
      - do: wait 5s
