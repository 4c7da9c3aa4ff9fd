schema: mirrorsim.evidence/1
scenario: seed-1730010
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: elect A/t-0
      - do: delete-records B/t-0
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@10
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        B/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce txB B/t-0 1
        B/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10
        B/t-0 offsets: start=0 lso=8 hw=9
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toA
        A/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10
        A/t-0 offsets: start=0 lso=8 hw=9
        A/t-0 state: MIRRORING
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10 9:abort@20 10:reset@20
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: STOPPED
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=11 lso=11 hw=11
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10 9-10:k10@10
        B/t-0 offsets: start=0 lso=8 hw=11
      - do: produce pB B/t-0 4
        B/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10 9-14:k10@10
        B/t-0 offsets: start=0 lso=8 hw=15
      - do: delete-records A/t-0
      - do: abort txB on B
        B/t-0 log: 0-3:k9@0 4:reset@10 5-7:k10@10 8:k12@10 9-14:k10@10 15:abort@10
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: wait 5s
