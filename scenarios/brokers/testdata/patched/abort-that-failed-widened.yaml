schema: mirrorsim.evidence/1
scenario: abort-that-failed-widened
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [open-across-reset, stuck-last-stable-offset]
    steps:
      - do: start bystander0 in B/m
        A/bystander0-0 isr: "1"
        A/bystander0-0 log: empty
        A/bystander0-0 offsets: start=0 lso=0 hw=0
        A/t-0 isr: "1"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
        B/bystander0-0 isr: "2"
        B/bystander0-0 log: empty
        B/bystander0-0 offsets: start=0 lso=0 hw=0
        B/bystander0-0 state: MIRRORING
      - do: produce tx A/t-0 1
        A/t-0 log: 0:k8@0
        A/t-0 offsets: start=0 lso=0 hw=1
      - do: produce tx-twin A/t-0 1
        A/t-0 log: 0:k8@0 1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: produce tx A/t-1 1
        A/t-1 log: 0:k8@0
        A/t-1 offsets: start=0 lso=0 hw=1
      - do: produce tx-twin A/t-1 1
        A/t-1 log: 0:k8@0 1:k11@0
        A/t-1 offsets: start=0 lso=0 hw=2
      - do: start t in m
        B/t-0 isr: "2"
        B/t-0 log: 0:k8@0 1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
        B/t-1 isr: "2"
        B/t-1 log: 0:k8@0 1:k11@0
        B/t-1 offsets: start=0 lso=0 hw=2
        B/t-1 state: MIRRORING
      - do: config t on B min.insync.replicas=2
        B/t min.insync.replicas: "2"
      - do: wait 1s
      - do: fault crash b1
        B/bystander0-0 isr: "1"
        B/t-0 isr: "1"
        B/t-1 isr: "1"
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 state: STOPPING
        B/t-1 lme: '@0'
        B/t-1 state: STOPPING
      - do: wait 2s
      - do: fault heal b1
        B/bystander0-0 isr: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0:k8@0 1:k11@0 2:abort@11 3:reset@11
        B/t-0 offsets: start=0 lso=0 hw=4
        B/t-0 state: STOPPED
        B/t-1 isr: "2"
        B/t-1 log: 0:k8@0 1:k11@0 2:abort@12 3:reset@12
        B/t-1 offsets: start=0 lso=1 hw=4
        B/t-1 state: STOPPED
      - do: consume r B/t-0 read-committed
      - do: consume r B/t-1 read-committed
      - do: produce writer0 A/bystander0-0 1
        A/bystander0-0 log: 0:k10@0
        A/bystander0-0 offsets: start=0 lso=1 hw=1
        B/bystander0-0 log: 0:k10@0
        B/bystander0-0 offsets: start=0 lso=1 hw=1
      - do: wait 5s
      - do: abort tx on A
        A/t-0 log: 0:k8@0 1:k11@0 2:abort@0
        A/t-0 offsets: start=0 lso=1 hw=3
        A/t-1 log: 0:k8@0 1:k11@0 2:abort@0
        A/t-1 offsets: start=0 lso=1 hw=3
      - do: abort tx-twin on A
        A/t-0 log: 0:k8@0 1:k11@0 2-3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-1 log: 0:k8@0 1:k11@0 2-3:abort@0
        A/t-1 offsets: start=0 lso=4 hw=4
      - do: wait 5s
