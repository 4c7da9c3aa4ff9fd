schema: mirrorsim.evidence/1
scenario: control-failback
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 2
        A/t-0 isr: "1"
        A/t-0 log: 0-1:k7@0
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        A/t-2 isr: "1"
        A/t-2 log: empty
        A/t-2 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-1 3
        A/t-1 log: 0-2:k7@0
        A/t-1 offsets: start=0 lso=3 hw=3
      - do: produce p A/t-2 12 batch=3
        A/t-2 log: 0-11:k7@0
        A/t-2 offsets: start=0 lso=12 hw=12
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0-1:k7@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
        B/t-1 isr: "1"
        B/t-1 log: 0-2:k7@0
        B/t-1 offsets: start=0 lso=3 hw=3
        B/t-1 state: MIRRORING
        B/t-2 isr: "1"
        B/t-2 log: 0-11:k7@0
        B/t-2 offsets: start=0 lso=12 hw=12
        B/t-2 state: MIRRORING
      - do: produce q B/t-0 1
        result: READ_ONLY_TOPIC
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k7@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
        B/t-1 lme: '@0'
        B/t-1 log: 0-2:k7@0 3:reset@10
        B/t-1 offsets: start=0 lso=4 hw=4
        B/t-1 state: STOPPED
        B/t-2 lme: '@0'
        B/t-2 log: 0-11:k7@0 12:reset@10
        B/t-2 offsets: start=0 lso=13 hw=13
        B/t-2 state: STOPPED
      - do: produce p A/t-0 1
        A/t-0 log: 0-2:k7@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce p A/t-2 2
        A/t-2 log: 0-13:k7@0
        A/t-2 offsets: start=0 lso=14 hw=14
      - do: produce q B/t-0 2
        B/t-0 log: 0-1:k7@0 2:reset@10 3-4:k8@10
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: produce q B/t-1 1
        B/t-1 log: 0-2:k7@0 3:reset@10 4:k8@10
        B/t-1 offsets: start=0 lso=5 hw=5
      - do: produce q B/t-2 1
        B/t-2 log: 0-11:k7@0 12:reset@10 13:k8@10
        B/t-2 offsets: start=0 lso=14 hw=14
      - do: start t in back
        A/t-0 log: 0-1:k7@0 2:reset@10 3-4:k8@10
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
        A/t-1 log: 0-2:k7@0 3:reset@10 4:k8@10
        A/t-1 offsets: start=0 lso=5 hw=5
        A/t-1 state: MIRRORING
        A/t-2 log: 0-11:k7@0 12:reset@10 13:k8@10
        A/t-2 state: MIRRORING
      - do: stop t in back
        A/t-0 lme: '@10'
        A/t-0 log: 0-1:k7@0 2:reset@10 3-4:k8@10 5:reset@20
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: STOPPED
        A/t-1 lme: '@10'
        A/t-1 log: 0-2:k7@0 3:reset@10 4:k8@10 5:reset@20
        A/t-1 offsets: start=0 lso=6 hw=6
        A/t-1 state: STOPPED
        A/t-2 lme: '@10'
        A/t-2 log: 0-11:k7@0 12:reset@10 13:k8@10 14:reset@20
        A/t-2 offsets: start=0 lso=15 hw=15
        A/t-2 state: STOPPED
      - do: produce q B/t-1 1
        B/t-1 log: 0-2:k7@0 3:reset@10 4-5:k8@10
        B/t-1 offsets: start=0 lso=6 hw=6
      - do: produce p A/t-1 2
        A/t-1 log: 0-2:k7@0 3:reset@10 4:k8@10 5:reset@20 6-7:k7@20
        A/t-1 offsets: start=0 lso=8 hw=8
      - do: start t in m
        B/t-0 log: 0-1:k7@0 2:reset@10 3-4:k8@10 5:reset@20
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: MIRRORING
        B/t-1 log: 0-2:k7@0 3:reset@10 4:k8@10 5:reset@20 6-7:k7@20
        B/t-1 offsets: start=0 lso=8 hw=8
        B/t-1 state: MIRRORING
        B/t-2 log: 0-11:k7@0 12:reset@10 13:k8@10 14:reset@20
        B/t-2 offsets: start=0 lso=15 hw=15
        B/t-2 state: MIRRORING
      - do: wait 5s
