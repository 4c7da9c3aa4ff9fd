schema: mirrorsim.evidence/1
scenario: seed-1730009
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "4"
        B/t-0 group g: "4"
        g reads: "2"
      - do: leave g
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@10
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-3:k9@0 4:reset@10 5-6:k10@10
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g A/t-0
      - do: leave g
      - do: start t in toB
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: consume g A/t-0
      - do: leave g
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: consume g A/t-0
      - do: leave g
      - do: produce pA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k9@1
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: resume t in toB
        B/t-0 log: 0-3:k9@0 4:k9@1
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        result: READ_ONLY_TOPIC
      - do: produce pB B/t-0 4
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: consume g A/t-0
        A/t-0 group g: "5"
        g reads: "3"
      - do: leave g
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-3:k9@0 4-7:k9@1
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: abort txB
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10
        A/t-0 offsets: start=0 lso=10 hw=10
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 1 batch=2
        A/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10:k10@10
        A/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10:k10@10
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce pB B/t-0 1
        A/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10-11:k10@10
        A/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10-11:k10@10
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10-11:k10@10 12:reset@20
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce pA A/t-0 1
        A/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10-11:k10@10 12:reset@20
          13:k9@21
        A/t-0 offsets: start=0 lso=14 hw=14
      - do: produce pB B/t-0 3
        B/t-0 log: 0-3:k9@0 4:k9@1 5:reset@10 6-8:k10@10 9:abort@10 10-14:k10@10
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: wait 5s
