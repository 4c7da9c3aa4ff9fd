schema: mirrorsim.evidence/1
scenario: one-epoch-two-histories
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in c
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 isr: "1"
        C/t-0 log: empty
        C/t-0 offsets: start=0 lso=0 hw=0
        C/t-0 state: MIRRORING
      - do: stop t in c
        C/t-0 log: 0:reset@10
        C/t-0 offsets: start=0 lso=1 hw=1
        C/t-0 state: STOPPED
      - do: elect A/t-0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k11@1
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0:k11@1
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: pause t in m
        B/t-0 state: PAUSED
      - do: start t in d
        A/t-0 log: 0:reset@10
        A/t-0 state: MIRRORING
      - do: stop t in d
        A/t-0 lme: '@10'
        A/t-0 log: 0:reset@10 1:reset@20
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: STOPPED
      - do: delete d
        A/t-0 lme: ""
        A/t-0 state: ""
      - do: stop t in m
        B/t-0 lme: '@1'
        B/t-0 log: 0:k11@1 1:reset@11
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: start t in b
        A/t-0 log: 0:k11@1 1:reset@11
        A/t-0 state: MIRRORING
      - do: wait 5s
