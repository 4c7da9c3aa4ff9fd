schema: mirrorsim.evidence/1
scenario: epoch-of-the-leader
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce p A/t-0 1
        A/t-0 log: 0:k8@1
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0:k8@1
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@1'
        B/t-0 log: 0:k8@1 1:reset@11
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: start t in A/m
        A/t-0 log: 0:k8@1 1:reset@11
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: wait 5s
