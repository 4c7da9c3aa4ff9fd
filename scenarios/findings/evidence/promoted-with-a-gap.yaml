schema: mirrorsim.evidence/1
scenario: promoted-with-a-gap
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 3 key=1
        A/t-0 isr: "1"
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0:k1@0 1:k2@0 2:k3@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:reset@10
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce p A/t-0 1 key=1
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k1@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: produce p A/t-0 1 key=9
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k1@0 4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: compact A/t-0
        A/t-0 log: 1:k2@0 2:k3@0 3:k1@0 4:k9@0
      - do: start t in A/m
        A/t-0 log: 1:k2@0 2:k3@0 3:reset@10
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-0 state: MIRRORING
      - do: stop t in A/m
        A/t-0 lme: '@10'
        A/t-0 log: 1:k2@0 2:k3@0 3:reset@10 4:reset@20
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: STOPPED
      - do: wait 5s
