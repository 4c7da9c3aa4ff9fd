schema: mirrorsim.evidence/1
scenario: cut-into-a-gap
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [missing-key, unsynced-records]
    steps:
      - do: produce p A/t-0 5 key=1
        A/t-0 isr: "1"
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k4@0 4:k5@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: start t in B/m
        B/t-0 isr: "1"
        B/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k4@0 4:k5@0
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: MIRRORING
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k4@0 4:k5@0 5:reset@10
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce p A/t-0 3 key=4
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 3:k4@0 4:k5@0 5:k4@0 6:k5@0 7:k6@0
        A/t-0 offsets: start=0 lso=8 hw=8
      - do: compact A/t-0
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 5:k4@0 6:k5@0 7:k6@0
      - do: start t in A/m
        A/t-0 log: 0:k1@0 1:k2@0 2:k3@0 5:reset@10
        A/t-0 offsets: start=0 lso=6 hw=6
        A/t-0 state: MIRRORING
      - do: wait 5s
