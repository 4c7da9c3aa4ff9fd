schema: mirrorsim.evidence/1
scenario: stop-that-runs-again
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    steps:
      - do: start t in B/m
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: fault crash b1
        B/t-0 isr: "1"
      - do: produce p A/t-0 1
        A/t-0 log: 0:k8@0
        A/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 log: 0:k8@0
        B/t-0 offsets: start=0 lso=1 hw=1
      - do: config t on B min.insync.replicas=2
        B/t min.insync.replicas: "2"
      - do: stop t in B/m
        B/t-0 lme: '@0'
        B/t-0 state: STOPPING
      - do: wait 1s
      - do: fault crash b0
        B/t min.insync.replicas: ""
        B/t-0 isr: ""
        B/t-0 lme: ""
        B/t-0 log: ""
        B/t-0 offsets: ""
        B/t-0 state: ""
      - do: wait 1s
      - do: fault heal b0
        B/t min.insync.replicas: "2"
        B/t-0 isr: "1"
        B/t-0 lme: '@13'
        B/t-0 log: 0:k8@0
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPING
      - do: wait 10s
      - do: fault heal b1
        B/t-0 isr: "2"
        B/t-0 log: 0:k8@0 1:reset@14
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: STOPPED
      - do: start t in A/m
        A/t-0 log: 0:k8@0 1:reset@14
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-0 state: MIRRORING
      - do: wait 5s
