schema: mirrorsim.evidence/1
scenario: stop-before-the-logs-are-compared
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: produce p A/t-0 1
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in A/m
        A/t-0 log: 0:reset@10
        A/t-0 state: MIRRORING
      - do: stop t in A/m
        A/t-0 lme: '@10'
        A/t-0 log: 0:reset@10 1:reset@20
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: STOPPED
      - do: wait 5s
