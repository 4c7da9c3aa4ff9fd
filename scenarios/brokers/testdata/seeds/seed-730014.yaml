schema: mirrorsim.evidence/1
scenario: seed-730014
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: consume g A/t-0
        A/t-0 group g: "0"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: leave g
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0-1:k11@0 2:abort@0
        B/t-0 offsets: start=0 lso=3 hw=3
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: produce pA A/t-0 4
        A/t-0 log: 0-1:k11@0 2:abort@0 3-6:k9@0
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txA A/t-0 1
        A/t-0 log: 0-1:k11@0 2:abort@0 3-6:k9@0 7:k11@0
        A/t-0 offsets: start=0 lso=7 hw=8
      - do: resume t in toB
        B/t-0 log: 0-1:k11@0 2:abort@0 3-6:k9@0 7:k11@0
        B/t-0 offsets: start=0 lso=7 hw=8
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:abort@0 3-6:k9@0 7:k11@0 8:abort@11 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=10 lso=10 hw=10
      - do: config t on A retention.ms=
      - do: start t in toA
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
        A/t-0 state: MIRRORING
      - do: consume g B/t-0
        A/t-0 group g: "10"
        B/t-0 group g: "10"
      - do: leave g on B
      - do: start t in toB
        B/t-0 state: FAILED
      - do: stop t in toA
        A/t-0 log: 10:reset@111
        A/t-0 offsets: start=10 lso=11 hw=11
        A/t-0 state: STOPPED
        B/t-0 log: 10:reset@111
        B/t-0 offsets: start=10 lso=11 hw=11
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 10:reset@111 11-13:k9@111
        A/t-0 offsets: start=10 lso=14 hw=14
        B/t-0 log: 10:reset@111 11-13:k9@111
        B/t-0 offsets: start=10 lso=14 hw=14
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 10:reset@111 11-14:k9@111
        A/t-0 offsets: start=10 lso=15 hw=15
        B/t-0 log: 10:reset@111 11-14:k9@111
        B/t-0 offsets: start=10 lso=15 hw=15
      - do: produce pB B/t-0 3 batch=2
        result: READ_ONLY_TOPIC
      - do: pause t in toA
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txA on A
        A/t-0 log: 10:reset@111 11-14:k9@111 15:abort@111
        A/t-0 offsets: start=10 lso=16 hw=16
        B/t-0 log: 10:reset@111 11-14:k9@111 15:abort@111
        B/t-0 offsets: start=10 lso=16 hw=16
      - do: wait 5s
