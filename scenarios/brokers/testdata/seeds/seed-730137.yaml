schema: mirrorsim.evidence/1
scenario: seed-730137
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 2 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: consume g A/t-0
        A/t-0 group g: "2"
        g reads: "2"
      - do: leave g
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 3
        A/t-0 log: 0-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txA A/t-0 2
        A/t-0 log: 0-6:k9@0 7-8:k11@0
        A/t-0 offsets: start=0 lso=7 hw=9
      - do: resume t in toB
        B/t-0 log: 0-6:k9@0 7-8:k11@0
        B/t-0 offsets: start=0 lso=7 hw=9
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-14:k10@11
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: produce pB B/t-0 4
        B/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-18:k10@11
        B/t-0 offsets: start=0 lso=19 hw=19
      - do: commit txA
        A/t-0 log: 0-6:k9@0 7-8:k11@0 9:commit@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in toA
        A/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-18:k10@11
        A/t-0 offsets: start=0 lso=19 hw=19
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: config t on B retention.ms=86400000
        A/t retention.ms: "86400000"
        B/t retention.ms: "86400000"
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-18:k10@11 19:reset@22
        A/t-0 offsets: start=0 lso=20 hw=20
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-18:k10@11 19:reset@22
          20-22:k9@22
        A/t-0 offsets: start=0 lso=23 hw=23
      - do: produce pB B/t-0 3
        B/t-0 log: 0-6:k9@0 7-8:k11@0 9:abort@11 10:reset@11 11-18:k10@11 19-21:k10@12
        B/t-0 offsets: start=0 lso=22 hw=22
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=22 lso=22 hw=22
      - do: wait 5s
