schema: mirrorsim.evidence/1
scenario: seed-730075
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 4
        A/t-0 isr: "2"
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: elect A/t-0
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
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 4:k9@1
        A/t-0 offsets: start=4 lso=5 hw=5
        B/t-0 log: 4:k9@1
        B/t-0 offsets: start=4 lso=5 hw=5
      - do: delete toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@1'
        B/t-0 log: 4:k9@1 5:reset@12
        B/t-0 offsets: start=4 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=172800000
        B/t retention.ms: "172800000"
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 4:k9@1 5:reset@12 6-7:k10@12
        B/t-0 offsets: start=4 lso=8 hw=8
      - do: produce txA A/t-0 2
        A/t-0 log: 4:k9@1 5-6:k11@1
        A/t-0 offsets: start=4 lso=5 hw=7
      - do: elect B/t-0
      - do: abort txA on A
        A/t-0 log: 4:k9@1 5-6:k11@1 7:abort@1
        A/t-0 offsets: start=4 lso=8 hw=8
      - do: wait 5s
