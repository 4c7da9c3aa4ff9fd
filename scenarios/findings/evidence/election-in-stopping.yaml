schema: mirrorsim.evidence/1
scenario: election-in-stopping
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: produce p A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k9@0
        A/t-0 offsets: start=0 lso=1 hw=1
      - do: start t in m
        B/t-0 isr: "3"
        B/t-0 log: 0:k9@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: MIRRORING
      - do: config t on B min.insync.replicas=3
        B/t min.insync.replicas: "3"
      - do: wait 1s
      - do: fault crash b2
        B/t-0 isr: "2"
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 state: STOPPING
      - do: wait 1s
      - do: elect B/t-0
        B/t-0 lme: '@12'
      - do: wait 1s
      - do: fault heal b2
        B/t-0 isr: "3"
        B/t-0 log: 0:k9@0 1:reset@13
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: wait 5s
