schema: mirrorsim.evidence/1
scenario: seed-1730011
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: produce pA A/t-0 3 batch=2
        A/t-0 isr: "2"
        A/t-0 log: 0-2:k9@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-2:k9@0
        B/t-0 offsets: start=0 lso=3 hw=3
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2 batch=2
        A/t-0 log: 0-4:k9@0
        A/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 log: 0-4:k9@0
        B/t-0 offsets: start=0 lso=5 hw=5
      - do: elect A/t-0
      - do: pause t in toB
        B/t-0 state: PAUSED
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-4:k9@0 5:reset@10
        B/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 4
        B/t-0 log: 0-4:k9@0 5:reset@10 6-9:k10@10
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: produce pA A/t-0 4
        A/t-0 log: 0-4:k9@0 5-8:k9@1
        A/t-0 offsets: start=0 lso=9 hw=9
      - do: elect A/t-0
      - do: wait 5s
