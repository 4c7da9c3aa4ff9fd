schema: mirrorsim.evidence/1
scenario: seed-1730012
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k9@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-1:k9@0 2:reset@10 3-6:k10@10
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: elect B/t-0
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=2 lso=2 hw=2
      - do: produce txA A/t-0 1
        A/t-0 log: 2:k11@1
        A/t-0 offsets: start=2 lso=2 hw=3
      - do: start t in toA
        A/t-0 group g: "2"
        A/t-0 log: 2:reset@10 3-6:k10@10
        A/t-0 offsets: start=2 lso=7 hw=7
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 1
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11
        A/t-0 offsets: start=2 lso=7 hw=8
        B/t-0 log: 0-1:k9@0 2:reset@10 3-6:k10@10 7:k12@11
        B/t-0 offsets: start=0 lso=7 hw=8
      - do: config t on B retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce pB B/t-0 3
        B/t-0 log: 0-1:k9@0 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11
        B/t-0 offsets: start=0 lso=7 hw=11
      - do: consume g B/t-0
        B/t-0 group g: "11"
        g reads: "10"
      - do: leave g on B
      - do: produce pA A/t-0 2 batch=2
        result: READ_ONLY_TOPIC
      - do: resume t in toA
        A/t-0 group g: "11"
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11
        A/t-0 offsets: start=2 lso=7 hw=11
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
        A/t-0 offsets: start=2 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 2
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-14:k9@21
        A/t-0 offsets: start=2 lso=15 hw=15
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21
        A/t-0 offsets: start=2 lso=17 hw=17
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k9@0 2:reset@10 3-6:k10@10 7:k12@11 8-12:k10@11
        B/t-0 offsets: start=0 lso=7 hw=13
      - do: start t in toB
        B/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21
        B/t-0 offsets: start=2 lso=17 hw=17
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21 17:abort@21
        A/t-0 offsets: start=2 lso=18 hw=18
        B/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21 17:abort@21
        B/t-0 offsets: start=2 lso=18 hw=18
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21 17:abort@21 18:k9@21
        A/t-0 offsets: start=2 lso=19 hw=19
        B/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21 17:abort@21 18:k9@21
        B/t-0 offsets: start=2 lso=19 hw=19
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: stop t in toB
        B/t-0 lme: '@21'
        B/t-0 log: 2:reset@10 3-6:k10@10 7:k12@11 8-10:k10@11 11:abort@21 12:reset@21
          13-16:k9@21 17:abort@21 18:k9@21 19:reset@31
        B/t-0 offsets: start=2 lso=20 hw=20
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=20 lso=20 hw=20
      - do: config t on A retention.ms=86400000
      - do: abort txB on B
        B/t-0 log: 20:abort@31
        B/t-0 offsets: start=20 lso=21 hw=21
      - do: wait 5s
