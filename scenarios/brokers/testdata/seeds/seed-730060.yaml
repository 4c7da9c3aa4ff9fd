schema: mirrorsim.evidence/1
scenario: seed-730060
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
      - do: consume g A/t-0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: leave g
      - do: produce txA A/t-0 1
        A/t-0 log: 0:k11@1
        A/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 log: 0:k11@1
        B/t-0 offsets: start=0 lso=0 hw=1
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@1 1:abort@12 2:reset@12
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: consume g B/t-0
        B/t-0 group g: "3"
        g reads: "1"
      - do: leave g on B
      - do: reset-offset g A/t-0 to=1
        A/t-0 group g: "1"
      - do: produce pA A/t-0 2
        A/t-0 log: 0:k11@1 1-2:k9@1
        A/t-0 offsets: start=0 lso=0 hw=3
      - do: start t in toA
        A/t-0 group g: "3"
        A/t-0 log: 0:k11@1 1:abort@12 2:reset@12
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
      - do: leave g on B
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 0:k11@1 1:abort@12 2:reset@12 3:reset@23
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: STOPPED
      - do: stop t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: consume g A/t-0
        A/t-0 group g: "4"
      - do: leave g
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:k11@1 1:abort@12 2:reset@12 3-6:k10@12
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume g B/t-0
        B/t-0 group g: "7"
        g reads: "5"
      - do: leave g on B
      - do: abort txA on A
        A/t-0 log: 0:k11@1 1:abort@12 2:reset@12 3:reset@23 4:abort@23
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: wait 5s
