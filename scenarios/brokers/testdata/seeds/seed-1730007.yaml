schema: mirrorsim.evidence/1
scenario: seed-1730007
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2-4:k9@0
        A/t-0 offsets: start=0 lso=0 hw=5
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0 2-4:k9@0
        B/t-0 offsets: start=0 lso=0 hw=5
        B/t-0 state: MIRRORING
      - do: consume g A/t-0
        A/t-0 group g: "5"
        B/t-0 group g: "5"
        g reads: "5"
      - do: leave g
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k11@0 2-6:k9@0
        A/t-0 offsets: start=0 lso=0 hw=7
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k11@0 2-8:k9@0
        A/t-0 offsets: start=0 lso=0 hw=9
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2-8:k9@0
        B/t-0 offsets: start=0 lso=0 hw=9
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-12:k10@10
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: consume g B/t-0
        B/t-0 group g: "13"
        g reads: "16"
      - do: leave g on B
      - do: start t in toA
        A/t-0 group g: "13"
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-12:k10@10
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 3
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10
        A/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: config t on B retention.ms=
      - do: produce pA A/t-0 4
        result: READ_ONLY_TOPIC
      - do: produce pA A/t-0 3
        result: READ_ONLY_TOPIC
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-20:k9@20
        A/t-0 offsets: start=0 lso=21 hw=21
      - do: produce pA A/t-0 1
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20
        A/t-0 offsets: start=0 lso=22 hw=22
      - do: elect B/t-0
      - do: elect B/t-0
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toB
        B/t retention.ms: "86400000"
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20
        B/t-0 offsets: start=0 lso=22 hw=22
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21
        A/t-0 offsets: start=0 lso=26 hw=26
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21
        B/t-0 offsets: start=0 lso=26 hw=26
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21
        A/t-0 offsets: start=0 lso=26 hw=28
      - do: start t in toA
        A/t-0 state: FAILED
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21
        B/t-0 offsets: start=0 lso=26 hw=28
        B/t-0 state: MIRRORING
      - do: stop t in toB
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90
        A/t-0 offsets: start=0 lso=30 hw=30
        A/t-0 state: MIRRORING
        B/t-0 lme: '@21'
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90
        B/t-0 offsets: start=0 lso=30 hw=30
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90 30-31:k12@90
        A/t-0 offsets: start=0 lso=30 hw=32
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90 30-31:k12@90
        B/t-0 offsets: start=0 lso=30 hw=32
      - do: config t on A retention.ms=86400000
      - do: config t on A retention.ms=172800000
      - do: config t on B retention.ms=86400000
      - do: commit txB
        A/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90 30-31:k12@90
          32:commit@90
        A/t-0 offsets: start=0 lso=33 hw=33
        B/t-0 log: 0-1:k11@0 2-8:k9@0 9:abort@10 10:reset@10 11-15:k10@10 16:reset@20
          17-21:k9@20 22-25:k9@21 26-27:k11@21 28:abort@90 29:reset@90 30-31:k12@90
          32:commit@90
        B/t-0 offsets: start=0 lso=33 hw=33
      - do: abort txA on A
      - do: wait 5s
