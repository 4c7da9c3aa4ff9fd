schema: mirrorsim.evidence/1
scenario: control-no-recopy
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 2 key=1
        A/t-0 isr: "1"
        A/t-0 log: 0:k1@0 1:k2@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0:k1@0 1:k2@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: fault crash b0
        B/t-0 isr: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: fault heal b0
        B/t-0 isr: "1"
        B/t-0 log: 0:k1@0 1:k2@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k1@0 1:k2@0 2:reset@12
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: fault crash b0
        B/t-0 isr: ""
        B/t-0 lme: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: fault heal b0
        B/t-0 isr: "1"
        B/t-0 lme: '@0'
        B/t-0 log: 0:k1@0 1:k2@0 2:reset@12
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: produce p A/t-0 1 key=7
        A/t-0 log: 0:k1@0 1:k2@0 2:k7@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce q B/t-0 1 key=1
        B/t-0 log: 0:k1@0 1:k2@0 2:reset@12 3:k1@14
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce q B/t-0 1 key=8
        B/t-0 log: 0:k1@0 1:k2@0 2:reset@12 3:k1@14 4:k8@14
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: compact B/t-0
        B/t-0 log: 1:k2@0 2:reset@12 3:k1@14 4:k8@14
      - do: start t in back
        A/t-0 log: 0:k1@0 1:k2@0 2:reset@12 3:k1@14 4:k8@14
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: wait 5s
