schema: mirrorsim.evidence/1
scenario: failover-with-dead-source
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0:k7@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: wait 5s
      - do: fault crash a0
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
        B/t-0 state: FAILED
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k7@0 1:reset@10
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: fault heal a0
        A/t-0 isr: "1"
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: wait 5s
