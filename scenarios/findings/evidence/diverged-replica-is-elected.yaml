schema: mirrorsim.evidence/1
scenario: diverged-replica-is-elected
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "1"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: wait 1s
      - do: stop t in B/m
        B/t-0 log: 0:reset@10
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: elect A/t-0
      - do: wait 1s
      - do: produce q B/t-0 1
        B/t-0 log: 0:reset@10 1:k9@10
        B/t-0 offsets: start=0 lso=2 hw=2
      - do: produce tx A/t-0 2
        A/t-0 log: 0-1:k8@1
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: fault crash a0
        A/t-0 isr: "1"
      - do: start t in A/m
        A/t-0 log: 0:reset@10 1:k9@10
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: stop t in A/m
        A/t-0 lme: '@10'
        A/t-0 log: 0:reset@10 1:k9@10 2:reset@20
        A/t-0 offsets: start=0 lso=3 hw=3
        A/t-0 state: STOPPED
      - do: wait 1s
      - do: fault heal a0
        A/t-0 isr: "2"
      - do: abort tx on A
        A/t-0 log: 0:reset@10 1:k9@10 2:reset@20 3:abort@20
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: wait 5s
