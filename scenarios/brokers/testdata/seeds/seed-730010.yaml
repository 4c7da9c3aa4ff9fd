schema: mirrorsim.evidence/1
scenario: seed-730010
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-4:k9@0 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=86400000
        B/t retention.ms: "86400000"
      - do: produce pA A/t-0 1
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toB
        B/t-0 log: 0-5:k9@0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 1
        A/t-0 log: 0-5:k9@0 6:k11@0
        A/t-0 offsets: start=0 lso=6 hw=7
        B/t-0 log: 0-5:k9@0 6:k11@0
        B/t-0 offsets: start=0 lso=6 hw=7
      - do: consume g A/t-0
        A/t-0 group g: "7"
        B/t-0 group g: "7"
        g reads: "7"
      - do: leave g
      - do: create-partitions t on A partitions=2
        A/t-1 isr: "2"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0-5:k9@0 6:k11@0 7:abort@11 8:reset@11
        B/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-5:k9@0 6:k11@0 7:abort@11 8:reset@11 9-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: config t on A retention.ms=
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 log: 0-5:k9@0 6:k11@0
        B/t-0 offsets: start=0 lso=6 hw=7
        B/t-0 state: MIRRORING
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
        B/t-1 state: MIRRORING
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1
        A/t-0 offsets: start=0 lso=6 hw=11
        B/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1
        B/t-0 offsets: start=0 lso=6 hw=11
      - do: pause t in toB
        B/t-0 state: PAUSED
        B/t-1 state: PAUSED
      - do: abort txA
        A/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1
        A/t-0 offsets: start=0 lso=12 hw=12
      - do: consume g A/t-0
        A/t-0 group g: "12"
        g reads: "11"
      - do: leave g
      - do: resume t in toB
        B/t-0 group g: "12"
        B/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1
        B/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 state: MIRRORING
        B/t-1 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1 12:reset@11
        B/t-0 offsets: start=0 lso=13 hw=13
        B/t-0 state: STOPPED
        B/t-1 log: 0:reset@11
        B/t-1 offsets: start=0 lso=1 hw=1
        B/t-1 state: STOPPED
      - do: elect B/t-0
      - do: produce pB B/t-0 2
        B/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1 12:reset@11 13-14:k10@12
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: produce txA A/t-0 2
        A/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1 12-13:k11@1
        A/t-0 offsets: start=0 lso=12 hw=14
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1 12-13:k11@1 14:k9@1
        A/t-0 offsets: start=0 lso=12 hw=15
      - do: abort txA on A
        A/t-0 log: 0-5:k9@0 6:k11@0 7-10:k9@1 11:abort@1 12-13:k11@1 14:k9@1 15:abort@1
        A/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
