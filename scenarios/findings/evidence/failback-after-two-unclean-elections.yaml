schema: mirrorsim.evidence/1
scenario: failback-after-two-unclean-elections
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    unjudged: true
    steps:
      - do: fault crash a0
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k9@1
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: fault crash a1
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
      - do: fault heal a0
      - do: wait 2s
      - do: elect A/t-0 unclean
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k9@3
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0:k9@3
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@3'
        B/t-0 log: 0:k9@3 1:reset@13
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: fault crash a0
        A/t-0 isr: ""
        A/t-0 log: ""
        A/t-0 offsets: ""
      - do: fault heal a1
      - do: wait 2s
      - do: elect A/t-0 unclean
        A/t-0 isr: "1"
        A/t-0 log: 0:k9@1
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in A/m
        A/t-0 state: PREPARING
      - do: wait 5s
      - do: fault heal a0
        A/t-0 isr: "2"
        A/t-0 log: 0:k9@3 1:reset@13
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: wait 5s
