schema: mirrorsim.evidence/1
scenario: abort-that-failed-read-back
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 3
    faults: [open-across-reset, stuck-last-stable-offset]
    steps:
      - do: produce tx A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k8@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: start t in m
        B/t-0 isr: "2"
        B/t-0 log: 0:k8@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
      - do: config t on B min.insync.replicas=2
        B/t min.insync.replicas: "2"
      - do: wait 1s
      - do: fault crash b1
        B/t-0 isr: "1"
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 state: STOPPING
      - do: wait 2s
      - do: fault heal b1
        B/t-0 isr: "2"
        B/t-0 log: 0:k8@0 1:reset@11
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: STOPPED
      - do: wait 5s
      - do: abort tx on A
        A/t-0 log: 0:k8@0 1:abort@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: wait 5s
