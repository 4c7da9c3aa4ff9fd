schema: mirrorsim.evidence/1
scenario: control-transactions
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce tx A/t-0 1
        A/t-0 isr: "1"
        A/t-0 log: 0:k7@0
        A/t-0 offsets: start=0 lso=0 hw=1
        A/t-1 isr: "1"
        A/t-1 log: empty
        A/t-1 offsets: start=0 lso=0 hw=0
      - do: produce tx A/t-1 2
        A/t-1 log: 0-1:k7@0
        A/t-1 offsets: start=0 lso=0 hw=2
      - do: start t in m
        B/t-0 isr: "1"
        B/t-0 log: 0:k7@0
        B/t-0 offsets: start=0 lso=0 hw=1
        B/t-0 state: MIRRORING
        B/t-1 isr: "1"
        B/t-1 log: 0-1:k7@0
        B/t-1 offsets: start=0 lso=0 hw=2
        B/t-1 state: MIRRORING
      - do: commit tx
        A/t-0 log: 0:k7@0 1:commit@0
        A/t-0 offsets: start=0 lso=2 hw=2
        A/t-1 log: 0-1:k7@0 2:commit@0
        A/t-1 offsets: start=0 lso=3 hw=3
        B/t-0 log: 0:k7@0 1:commit@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-1 log: 0-1:k7@0 2:commit@0
        B/t-1 offsets: start=0 lso=3 hw=3
      - do: produce tx A/t-0 1
        A/t-0 log: 0:k7@0 1:commit@0 2:k7@0
        A/t-0 offsets: start=0 lso=2 hw=3
        B/t-0 log: 0:k7@0 1:commit@0 2:k7@0
        B/t-0 offsets: start=0 lso=2 hw=3
      - do: produce tx A/t-1 1
        A/t-1 log: 0-1:k7@0 2:commit@0 3:k7@0
        A/t-1 offsets: start=0 lso=3 hw=4
        B/t-1 log: 0-1:k7@0 2:commit@0 3:k7@0
        B/t-1 offsets: start=0 lso=3 hw=4
      - do: stop t in m
        B/t-0 lme: '@0'
        B/t-0 log: 0:k7@0 1:commit@0 2:k7@0 3:abort@10 4:reset@10
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
        B/t-1 lme: '@0'
        B/t-1 log: 0-1:k7@0 2:commit@0 3:k7@0 4:abort@10 5:reset@10
        B/t-1 offsets: start=0 lso=6 hw=6
        B/t-1 state: STOPPED
      - do: abort tx
        A/t-0 log: 0:k7@0 1:commit@0 2:k7@0 3:abort@0
        A/t-0 offsets: start=0 lso=4 hw=4
        A/t-1 log: 0-1:k7@0 2:commit@0 3:k7@0 4:abort@0
        A/t-1 offsets: start=0 lso=5 hw=5
      - do: produce ty B/t-0 1
        B/t-0 log: 0:k7@0 1:commit@0 2:k7@0 3:abort@10 4:reset@10 5:k8@10
        B/t-0 offsets: start=0 lso=5 hw=6
      - do: commit ty
        B/t-0 log: 0:k7@0 1:commit@0 2:k7@0 3:abort@10 4:reset@10 5:k8@10 6:commit@10
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: consume r B/t-0 read-committed
        r reads: "2"
      - do: start t in back
        A/t-0 log: 0:k7@0 1:commit@0 2:k7@0 3:abort@10 4:reset@10 5:k8@10 6:commit@10
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
        A/t-1 log: 0-1:k7@0 2:commit@0 3:k7@0 4:abort@10 5:reset@10
        A/t-1 offsets: start=0 lso=6 hw=6
        A/t-1 state: MIRRORING
      - do: wait 5s
