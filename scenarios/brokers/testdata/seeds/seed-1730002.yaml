schema: mirrorsim.evidence/1
scenario: seed-1730002
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0
        A/t-0 offsets: start=0 lso=2 hw=4
        B/t-0 log: 0-1:k9@0 2-3:k11@0
        B/t-0 offsets: start=0 lso=2 hw=4
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0
        A/t-0 offsets: start=0 lso=2 hw=7
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0
        B/t-0 offsets: start=0 lso=2 hw=7
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: abort txA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: resume t in toB
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
        B/t-0 offsets: start=0 lso=11 hw=12
      - do: consume g A/t-0
        A/t-0 group g: "8"
        g reads: "7"
      - do: leave g
      - do: start t in toA
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
        A/t-0 offsets: start=0 lso=11 hw=12
        A/t-0 state: MIRRORING
      - do: commit txB
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10
        A/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10
        A/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: elect B/t-0
      - do: config t on B retention.ms=86400000
        B/t retention.ms: "86400000"
      - do: resume t in toA
        A/t retention.ms: "86400000"
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10 16:reset@20
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10 16:reset@20 17-18:k9@20
        A/t-0 offsets: start=0 lso=19 hw=19
      - do: produce pB B/t-0 1
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10 16:k10@11
        B/t-0 offsets: start=0 lso=17 hw=17
      - do: produce pB B/t-0 1 batch=2
        B/t-0 log: 0-1:k9@0 2-3:k11@0 4-6:k9@0 7:abort@0 8:reset@10 9-10:k10@10 11:k12@10
          12:commit@10 13-15:k10@10 16-17:k10@11
        B/t-0 offsets: start=0 lso=18 hw=18
      - do: wait 5s
