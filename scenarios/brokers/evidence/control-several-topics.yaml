schema: mirrorsim.evidence/1
scenario: control-several-topics
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 2
        A/t-0 isr: "1"
        A/t-0 log: 0-1:k10@0
        A/t-0 offsets: start=0 lso=2 hw=2
        A/u-0 isr: "1"
        A/u-0 log: empty
        A/u-0 offsets: start=0 lso=0 hw=0
        B/v-0 isr: "1"
        B/v-0 log: empty
        B/v-0 offsets: start=0 lso=0 hw=0
      - do: start t u in m
        B/t-0 isr: "1"
        B/t-0 log: 0-1:k10@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
        B/u-0 isr: "1"
        B/u-0 log: empty
        B/u-0 offsets: start=0 lso=0 hw=0
        B/u-0 state: MIRRORING
      - do: start v in back
        A/v-0 isr: "1"
        A/v-0 log: empty
        A/v-0 offsets: start=0 lso=0 hw=0
        A/v-0 state: MIRRORING
      - do: start t in n
        C/t-0 isr: "1"
        C/t-0 log: 0-1:k10@0
        C/t-0 offsets: start=0 lso=2 hw=2
        C/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k10@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
        C/t-0 log: 0-1:k10@0 2:reset@10
        C/t-0 offsets: start=0 lso=3 hw=3
      - do: produce q B/t-0 1
        B/t-0 log: 0-1:k10@0 2:reset@10 3:k11@10
        B/t-0 offsets: start=0 lso=4 hw=4
        C/t-0 log: 0-1:k10@0 2:reset@10 3:k11@10
        C/t-0 offsets: start=0 lso=4 hw=4
      - do: produce p A/u-0 1
        A/u-0 log: 0:k10@0
        A/u-0 offsets: start=0 lso=1 hw=1
        B/u-0 log: 0:k10@0
        B/u-0 offsets: start=0 lso=1 hw=1
      - do: produce q B/v-0 1
        A/v-0 log: 0:k11@0
        A/v-0 offsets: start=0 lso=1 hw=1
        B/v-0 log: 0:k11@0
        B/v-0 offsets: start=0 lso=1 hw=1
      - do: wait 5s
