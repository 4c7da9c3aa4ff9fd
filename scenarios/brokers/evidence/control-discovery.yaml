schema: mirrorsim.evidence/1
scenario: control-discovery
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: create-topics t on A
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: produce p A/t-0 1
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k7@0
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: pause t in m
        B/t-0 state: PAUSED
      - do: produce p A/t-0 1
        A/t-0 log: 0-1:k7@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: resume t in m
        B/t-0 log: 0-1:k7@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k7@0 2:reset@10
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: STOPPED
      - do: wait 6s
      - do: produce p A/t-0 1
        A/t-0 log: 0-2:k7@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: wait 5s
