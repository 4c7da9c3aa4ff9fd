schema: mirrorsim.evidence/1
scenario: seed-730138
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t retention.ms: "172800000"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
        B/t-0 group g: "0"
      - do: stop t in toB
        B/t-0 log: 0:reset@11
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect B/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toA
        A/t-0 log: 0:reset@11
        A/t-0 offsets: start=0 lso=1 hw=1
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 2
        A/t-0 log: 0:reset@11 1-2:k10@12
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0:reset@11 1-2:k10@12
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: elect B/t-0
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: start t in toB
        B/t-0 group g: "3"
        B/t-0 state: FAILED
      - do: resume t in toA
        A/t-0 group g: "3"
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
        A/t-0 state: MIRRORING
      - do: config t on A retention.ms=172800000
      - do: stop t in toA
        A/t-0 log: 3:reset@309
        A/t-0 offsets: start=3 lso=4 hw=4
        A/t-0 state: STOPPED
        B/t-0 log: 3:reset@309
        B/t-0 offsets: start=3 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce pA A/t-0 2
        A/t-0 log: 3:reset@309 4-5:k9@310
        A/t-0 offsets: start=3 lso=6 hw=6
        B/t-0 log: 3:reset@309 4-5:k9@310
        B/t-0 offsets: start=3 lso=6 hw=6
      - do: elect B/t-0
      - do: elect B/t-0
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: elect A/t-0
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311
        A/t-0 offsets: start=3 lso=10 hw=10
        B/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311
        B/t-0 offsets: start=3 lso=10 hw=10
      - do: stop t in toB
        B/t-0 lme: '@311'
        B/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311 10:reset@322
        B/t-0 offsets: start=3 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 1
        B/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311 10:reset@322 11:k12@322
        B/t-0 offsets: start=3 lso=11 hw=12
      - do: consume g A/t-0
        A/t-0 group g: "10"
        g reads: "6"
      - do: leave g
      - do: produce txA A/t-0 2
        A/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311 10-11:k11@311
        A/t-0 offsets: start=3 lso=10 hw=12
      - do: resume t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txB on B
        B/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311 10:reset@322 11:k12@322 12:abort@322
        B/t-0 offsets: start=3 lso=13 hw=13
      - do: abort txA on A
        A/t-0 log: 3:reset@309 4-5:k9@310 6-9:k9@311 10-11:k11@311 12:abort@311
        A/t-0 offsets: start=3 lso=13 hw=13
      - do: wait 5s
