schema: mirrorsim.evidence/1
scenario: seed-730101
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrong-state]
    steps:
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 group g: "1"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=1 lso=1 hw=1
        B/t-0 log: empty
        B/t-0 offsets: start=1 lso=1 hw=1
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 1:reset@11
        B/t-0 offsets: start=1 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 1:reset@11 2-4:k10@11
        B/t-0 offsets: start=1 lso=5 hw=5
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 1:reset@11 2-8:k10@11
        B/t-0 offsets: start=1 lso=9 hw=9
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 1-4:k9@0
        A/t-0 offsets: start=1 lso=5 hw=5
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 group g: "1"
        A/t-0 log: 1:reset@11 2-8:k10@11
        A/t-0 offsets: start=1 lso=9 hw=9
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 1:reset@11 2-11:k10@11
        A/t-0 offsets: start=1 lso=12 hw=12
        B/t-0 log: 1:reset@11 2-11:k10@11
        B/t-0 offsets: start=1 lso=12 hw=12
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22
        A/t-0 offsets: start=1 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce txA A/t-0 2
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22
        A/t-0 offsets: start=1 lso=13 hw=15
      - do: produce pA A/t-0 4
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22
        A/t-0 offsets: start=1 lso=13 hw=19
      - do: produce pB B/t-0 4
        B/t-0 log: 1:reset@11 2-15:k10@11
        B/t-0 offsets: start=1 lso=16 hw=16
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 1:reset@11 2-18:k10@11
        B/t-0 offsets: start=1 lso=19 hw=19
      - do: start t in toB
        B/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22
        B/t-0 offsets: start=1 lso=13 hw=19
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22 19:abort@22
        A/t-0 offsets: start=1 lso=20 hw=20
        B/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22 19:abort@22
        B/t-0 offsets: start=1 lso=20 hw=20
      - do: produce pA A/t-0 1
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22 19:abort@22
          20:k9@22
        A/t-0 offsets: start=1 lso=21 hw=21
        B/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22 19:abort@22
          20:k9@22
        B/t-0 offsets: start=1 lso=21 hw=21
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
      - do: elect B/t-0
      - do: produce pA A/t-0 4
        A/t-0 log: 1:reset@11 2-11:k10@11 12:reset@22 13-14:k11@22 15-18:k9@22 19:abort@22
          20-24:k9@22
        A/t-0 offsets: start=1 lso=25 hw=25
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: wait 5s
