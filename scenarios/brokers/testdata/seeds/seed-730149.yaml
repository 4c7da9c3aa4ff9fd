schema: mirrorsim.evidence/1
scenario: seed-730149
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@1
        A/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 log: 0-1:k11@1
        B/t-0 offsets: start=0 lso=0 hw=2
      - do: commit txA
        A/t-0 log: 0-1:k11@1 2:commit@1
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-1:k11@1 2:commit@1
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: produce pB B/t-0 4
        B/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12 4-7:k10@12
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@1 2:commit@1 3-4:k11@1
        A/t-0 offsets: start=0 lso=3 hw=5
      - do: start t in toA
        A/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12 4-7:k10@12
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "8"
        B/t-0 group g: "8"
        g reads: "6"
      - do: leave g on B
      - do: delete toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12 4-7:k10@12 8:reset@23
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: STOPPED
      - do: consume g A/t-0
        A/t-0 group g: "9"
      - do: leave g
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=9 lso=9 hw=9
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12 4-10:k10@12
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: produce txB B/t-0 1
        B/t-0 log: 0-1:k11@1 2:commit@1 3:reset@12 4-10:k10@12 11:k12@12
        B/t-0 offsets: start=0 lso=11 hw=12
      - do: start t in toB
        B/t-0 group g: "9"
        B/t-0 log: empty
        B/t-0 offsets: start=9 lso=9 hw=9
        B/t-0 state: MIRRORING
      - do: delete-records A/t-0
      - do: stop t in toB
        B/t-0 lme: '@12'
        B/t-0 log: 9:reset@34
        B/t-0 offsets: start=9 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 9:k9@23
        A/t-0 offsets: start=9 lso=10 hw=10
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 9:reset@34 10-13:k10@35
        B/t-0 offsets: start=9 lso=14 hw=14
      - do: abort txA on A
        A/t-0 log: 9:k9@23 10:abort@23
        A/t-0 offsets: start=9 lso=11 hw=11
      - do: abort txB on B
        B/t-0 log: 9:reset@34 10-13:k10@35 14:abort@35
        B/t-0 offsets: start=9 lso=15 hw=15
      - do: wait 5s
