schema: mirrorsim.evidence/1
scenario: seed-730028
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-3:k9@0 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 2
        B/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11
        B/t-0 offsets: start=0 lso=7 hw=7
      - do: produce txB B/t-0 2
        B/t-0 log: 0-3:k9@0 4:reset@11 5-6:k10@11 7-8:k12@11
        B/t-0 offsets: start=0 lso=7 hw=9
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: elect A/t-0
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
      - do: start t in toB
        result: INVALID_CLUSTER_MIRROR_STATE
      - do: resume t in toB
        B/t-0 group g: "3"
        B/t-0 state: MIRRORING
      - do: stop t in toB
        B/t-0 log: 0-4:k9@0 5:reset@11
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4 batch=2
        B/t-0 log: 0-4:k9@0 5:reset@11 6-9:k10@11
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: produce pA A/t-0 2
        A/t-0 log: 0-4:k9@0 5-6:k9@1
        A/t-0 offsets: start=0 lso=7 hw=7
      - do: abort txB on B
        B/t-0 log: 0-4:k9@0 5:reset@11 6-9:k10@11 10:abort@11
        B/t-0 offsets: start=0 lso=11 hw=11
      - do: wait 5s
