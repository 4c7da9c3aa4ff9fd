schema: mirrorsim.evidence/1
scenario: seed-730029
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [unexplained-config, wrongly-accepted]
    steps:
      - do: produce pA A/t-0 1 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: elect A/t-0
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: produce pB B/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0:k9@0 1:reset@12
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0:k9@0 1:reset@12 2-3:k10@12
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0:k9@0 1:reset@12 2-7:k10@12
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: produce txA A/t-0 2
        A/t-0 log: 0:k9@0 1-2:k11@2
        A/t-0 offsets: start=0 lso=1 hw=3
      - do: start t in toA
        A/t-0 log: 0:k9@0 1:reset@12 2-7:k10@12
        A/t-0 offsets: start=0 lso=8 hw=8
        A/t-0 state: MIRRORING
      - do: produce txB B/t-0 2
        A/t-0 log: 0:k9@0 1:reset@12 2-7:k10@12 8-9:k12@12
        A/t-0 offsets: start=0 lso=8 hw=10
        B/t-0 log: 0:k9@0 1:reset@12 2-7:k10@12 8-9:k12@12
        B/t-0 offsets: start=0 lso=8 hw=10
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: elect B/t-0
      - do: abort txA
      - do: produce txA A/t-0 2
        result: REQUEST_TIMED_OUT
      - do: resume t in toA
        A/t-0 state: MIRRORING
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=10 lso=10 hw=10
      - do: stop t in toA
        A/t-0 lme: '@12'
        A/t-0 log: 10:abort@23 11:reset@23
        A/t-0 offsets: start=10 lso=12 hw=12
        A/t-0 state: STOPPED
      - do: abort txA
      - do: config t on B retention.ms=172800000
        A/t retention.ms: "172800000"
        B/t retention.ms: "172800000"
      - do: elect B/t-0
      - do: abort txB on B
        B/t-0 log: 0:k9@0 1:reset@12 2-7:k10@12 8-9:k12@12 10:abort@14
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
