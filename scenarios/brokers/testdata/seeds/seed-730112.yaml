schema: mirrorsim.evidence/1
scenario: seed-730112
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: MIRRORING
      - do: produce txA A/t-0 2
        A/t-0 log: 0-5:k9@0 6-7:k11@0
        A/t-0 offsets: start=0 lso=6 hw=8
        B/t-0 log: 0-5:k9@0 6-7:k11@0
        B/t-0 offsets: start=0 lso=6 hw=8
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8:abort@11 9:reset@11
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8:abort@11 9:reset@11 10-12:k10@11
        B/t-0 offsets: start=0 lso=13 hw=13
      - do: produce pB B/t-0 2
        B/t-0 log: 0-5:k9@0 6-7:k11@0 8:abort@11 9:reset@11 10-14:k10@11
        B/t-0 offsets: start=0 lso=15 hw=15
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8:k9@0
        A/t-0 offsets: start=0 lso=6 hw=9
      - do: stop t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: abort txA on A
        A/t-0 log: 0-5:k9@0 6-7:k11@0 8:k9@0 9:abort@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: wait 5s
