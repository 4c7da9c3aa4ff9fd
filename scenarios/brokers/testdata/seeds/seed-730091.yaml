schema: mirrorsim.evidence/1
scenario: seed-730091
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0:k11@0 1-2:k9@0
        A/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 log: 0:k11@0 1-2:k9@0
        B/t-0 offsets: start=0 lso=0 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@11 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0:k11@0 1-2:k9@0 3:abort@11 4:reset@11 5-8:k10@11
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k11@0 1-6:k9@0
        A/t-0 offsets: start=0 lso=0 hw=7
      - do: start t in toB
        B/t-0 log: 0:k11@0 1-6:k9@0
        B/t-0 offsets: start=0 lso=0 hw=7
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "7"
        B/t-0 group g: "7"
        g reads: "7"
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1-10:k9@0
        A/t-0 offsets: start=0 lso=0 hw=11
      - do: resume t in toB
        B/t-0 log: 0:k11@0 1-10:k9@0
        B/t-0 offsets: start=0 lso=0 hw=11
        B/t-0 state: MIRRORING
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 log: 0:k11@0 1-10:k9@0 11:abort@11 12:reset@11
        B/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "13"
        g reads: "11"
      - do: leave g on B
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1-14:k9@0
        A/t-0 offsets: start=0 lso=0 hw=15
      - do: start t in toB
        B/t-0 group g: "7"
        B/t-0 log: 0:k11@0 1-14:k9@0
        B/t-0 offsets: start=0 lso=0 hw=15
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0
        A/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0 16:k11@0
        A/t-0 offsets: start=0 lso=16 hw=17
      - do: resume t in toB
        B/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0 16:k11@0
        B/t-0 offsets: start=0 lso=16 hw=17
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0 16:k11@0 17:abort@11 18:reset@11
        B/t-0 offsets: start=0 lso=19 hw=19
        B/t-0 state: STOPPED
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: produce pA A/t-0 1
        A/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0 16:k11@0 17:k9@0
        A/t-0 offsets: start=0 lso=16 hw=18
      - do: abort txA on A
        A/t-0 log: 0:k11@0 1-14:k9@0 15:abort@0 16:k11@0 17:k9@0 18:abort@0
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: wait 5s
