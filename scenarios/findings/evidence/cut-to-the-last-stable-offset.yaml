schema: mirrorsim.evidence/1
scenario: cut-to-the-last-stable-offset
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce tx A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k8@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce p A/t-0 1
        A/t-0 log: 0:k8@0 1:k7@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0:k8@0 1:k7@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k8@0 1:k7@0 2:abort@10 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: abort tx on A
        A/t-0 log: 0:k8@0 1:k7@0 2:abort@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: wait 5s
