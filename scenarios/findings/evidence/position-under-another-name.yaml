schema: mirrorsim.evidence/1
scenario: position-under-another-name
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
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k7@0 1:reset@10
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: start t in back
        A/t-0 log: 0:k7@0 1:reset@10
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: wait 5s
