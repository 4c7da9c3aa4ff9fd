schema: mirrorsim.evidence/1
scenario: promoted-before-the-recopy
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 10
        A/t-0 isr: "2"
        A/t-0 log: 0-9:k8@0
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0-9:k8@0
        B/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0-9:k8@0 10:reset@10
        B/t-0 offsets: start=0 lso=11 hw=11
        B/t-0 state: STOPPED
      - do: start t in A/m
        A/t-0 log: 0-9:k8@0 10:reset@10
        A/t-0 offsets: start=0 lso=11 hw=11
        A/t-0 state: MIRRORING
      - do: produce q B/t-0 3
        A/t-0 log: 0-9:k8@0 10:reset@10 11-13:k9@10
        A/t-0 offsets: start=0 lso=14 hw=14
        B/t-0 log: 0-9:k8@0 10:reset@10 11-13:k9@10
        B/t-0 offsets: start=0 lso=14 hw=14
      - do: stop t in A/m
        A/t-0 lme: '@10'
        A/t-0 log: 0-9:k8@0 10:reset@10 11-13:k9@10 14:reset@20
        A/t-0 offsets: start=0 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: start t in A/m
        A/t-0 log: 0-9:k8@0 10:reset@10 11-13:k9@10
        A/t-0 offsets: start=0 lso=14 hw=14
        A/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in A/m
        A/t-0 log: 0-9:k8@0 10:reset@10 11-13:k9@10 14:reset@21
        A/t-0 offsets: start=0 lso=15 hw=15
        A/t-0 state: STOPPED
      - do: wait 5s
      - do: wait 5s
