schema: mirrorsim.evidence/1
scenario: gap-on-a-follower
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [missing-key, unsynced-records]
    steps:
      - do: produce p A/t-0 3 key=1
        A/t-0 isr: "2"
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
      - do: produce q B/t-0 2
        B/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:reset@10 4-5:k9@10
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: produce p A/t-0 2 key=3
        A/t-0 log: 0:k1@0 1:k2@0 2-3:k3@0 4:k4@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: fault crash a0
        A/t-0 isr: "1"
      - do: compact A/t-0
        A/t-0 log: 0:k1@0 1:k2@0 3:k3@0 4:k4@0
      - do: fault heal a0
        A/t-0 follower: 0:k1@0 1:k2@0 2-3:k3@0 4:k4@0
        A/t-0 isr: "2"
      - do: wait 5s
      - do: fault crash a1
        A/t-0 follower: ""
        A/t-0 isr: "1"
        A/t-0 log: 0:k1@0 1:k2@0 2-3:k3@0 4:k4@0
      - do: start t in A/m
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:reset@10 4-5:k9@10
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: fault heal a1
        A/t-0 follower: 0:k1@0 1:k2@0 3:reset@10 4-5:k9@10
        A/t-0 isr: "2"
      - do: wait 5s
      - do: elect A/t-0 to=a1
        A/t-0 follower: 0:k1@0 1:k2@0 2:k3@0 3:reset@10 4-5:k9@10
        A/t-0 log: 0:k1@0 1:k2@0 3:reset@10 4-5:k9@10
      - do: wait 5s
