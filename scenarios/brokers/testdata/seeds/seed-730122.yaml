schema: mirrorsim.evidence/1
scenario: seed-730122
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k11@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: config t on A retention.ms=
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k11@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 0:k11@0 1:commit@0
        A/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 log: 0:k11@0 1:commit@0
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce pA A/t-0 4
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:reset@11 7-8:k12@11
        B/t-0 offsets: start=0 lso=7 hw=9
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7:reset@11
        B/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2
        A/t-0 offsets: start=0 lso=7 hw=9
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2
        A/t-0 offsets: start=0 lso=7 hw=13
      - do: start t in toB
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2
        B/t-0 offsets: start=0 lso=7 hw=13
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2 13:abort@2
        A/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2 13:abort@2
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: abort txB
      - do: stop t in toB
        B/t-0 lme: '@2'
        B/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2 13:abort@2
          14:reset@11
        B/t-0 offsets: start=0 lso=15 hw=15
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "15"
        g reads: "12"
      - do: leave g on B
      - do: produce txB B/t-0 1
        result: REQUEST_TIMED_OUT
      - do: elect A/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2 13:abort@2
          14-15:k11@3
        A/t-0 offsets: start=0 lso=14 hw=16
      - do: abort txB on B
      - do: abort txA on A
        A/t-0 log: 0:k11@0 1:commit@0 2-5:k9@0 6:k9@1 7-8:k11@2 9-12:k9@2 13:abort@2
          14-15:k11@3 16:abort@3
        A/t-0 offsets: start=0 lso=17 hw=17
      - do: wait 5s
