schema: mirrorsim.evidence/1
scenario: seed-1730014
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 1
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 4
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-8:k9@0
        A/t-0 offsets: start=0 lso=9 hw=9
        B/t-0 log: 0-8:k9@0
        B/t-0 offsets: start=0 lso=9 hw=9
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: resume t in toB
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-8:k9@0 9:reset@10
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-8:k9@0 9:reset@10 10-11:k10@10
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: consume g B/t-0
        B/t-0 group g: "12"
        g reads: "11"
      - do: leave g on B
      - do: produce pA A/t-0 4
        A/t-0 log: 0-8:k9@0 9-12:k9@1
        A/t-0 offsets: start=0 lso=13 hw=13
      - do: start t in toA
        A/t-0 group g: "12"
        A/t-0 log: 0-8:k9@0 9:reset@10 10-11:k10@10
        A/t-0 offsets: start=0 lso=12 hw=12
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 4
        A/t-0 log: 0-8:k9@0 9:reset@10 10-15:k10@10
        A/t-0 offsets: start=0 lso=16 hw=16
        B/t-0 log: 0-8:k9@0 9:reset@10 10-15:k10@10
        B/t-0 offsets: start=0 lso=16 hw=16
      - do: create-partitions t on B partitions=2
        B/t-1 isr: "2"
        B/t-1 log: empty
        B/t-1 offsets: start=0 lso=0 hw=0
      - do: stop t in toA
        A/t-0 lme: '@10'
        A/t-0 log: 0-8:k9@0 9:reset@10 10-15:k10@10 16:reset@20
        A/t-0 offsets: start=0 lso=17 hw=17
        A/t-0 state: STOPPED
      - do: config t on A retention.ms=172800000
        A/t retention.ms: "172800000"
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=17 lso=17 hw=17
      - do: produce txB B/t-0 2
        B/t-0 log: 0-8:k9@0 9:reset@10 10-15:k10@10 16-17:k12@10
        B/t-0 offsets: start=0 lso=16 hw=18
      - do: abort txB
        B/t-0 log: 0-8:k9@0 9:reset@10 10-15:k10@10 16-17:k12@10 18:abort@10
        B/t-0 offsets: start=0 lso=19 hw=19
      - do: consume g A/t-0
        A/t-0 group g: "17"
      - do: leave g
      - do: wait 5s
