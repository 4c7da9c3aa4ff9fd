schema: mirrorsim.evidence/1
scenario: seed-730116
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
        B/t-0 log: empty
        B/t-0 offsets: start=4 lso=4 hw=4
      - do: produce txA A/t-0 1
        A/t-0 log: 4:k11@0
        A/t-0 offsets: start=4 lso=4 hw=5
        B/t-0 log: 4:k11@0
        B/t-0 offsets: start=4 lso=4 hw=5
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11
        B/t-0 offsets: start=4 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11
        B/t-0 offsets: start=4 lso=11 hw=11
      - do: reset-offset g B/t-0 to=0
        B/t-0 group g: "0"
      - do: elect A/t-0
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: start t in toA
        A/t-0 group g: "4"
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-10:k10@11
        A/t-0 offsets: start=4 lso=11 hw=11
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2 batch=2
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11
        A/t-0 offsets: start=4 lso=13 hw=13
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11
        B/t-0 offsets: start=4 lso=13 hw=13
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22
        A/t-0 offsets: start=4 lso=14 hw=14
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 4
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
        A/t-0 offsets: start=4 lso=18 hw=18
      - do: produce pB B/t-0 2
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-14:k10@11
        B/t-0 offsets: start=4 lso=15 hw=15
      - do: start t in toB
        B/t-0 group g: "4"
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
        B/t-0 offsets: start=4 lso=18 hw=18
        B/t-0 state: MIRRORING
      - do: commit txA
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
          18:commit@22
        A/t-0 offsets: start=4 lso=19 hw=19
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
          18:commit@22
        B/t-0 offsets: start=4 lso=19 hw=19
      - do: elect A/t-0
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@22'
        B/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
          18:commit@22 19:reset@33
        B/t-0 offsets: start=4 lso=20 hw=20
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=20 lso=20 hw=20
      - do: config t on B retention.ms=172800000
      - do: produce pA A/t-0 3
        A/t-0 log: 4:k11@0 5:abort@11 6:reset@11 7-12:k10@11 13:reset@22 14-17:k9@22
          18:commit@22 19-21:k9@23
        A/t-0 offsets: start=4 lso=22 hw=22
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=22 lso=22 hw=22
      - do: wait 5s
