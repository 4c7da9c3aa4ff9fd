schema: mirrorsim.evidence/1
scenario: seed-1730008
kafka: 4.2.0-SNAPSHOT d9454425e8
runs:
  - count: 1
    steps:
      - do: reset-offset g A/t-0 to=3
        A/t-0 group g: "3"
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 2
        A/t-0 log: 0-1:k9@0
        A/t-0 offsets: start=0 lso=2 hw=2
      - do: start t in toB
        B/t-0 group g: "2"
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k9@0
        B/t-0 offsets: start=0 lso=2 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 group g: "3"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
      - do: produce pA A/t-0 2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 0-5:k9@0 6:reset@130
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6:reset@130
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: produce pB B/t-0 3 batch=2
        A/t-0 log: 0-5:k9@0 6:reset@130 7-9:k10@130
        A/t-0 offsets: start=0 lso=10 hw=10
        B/t-0 log: 0-5:k9@0 6:reset@130 7-9:k10@130
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: consume g B/t-0
        A/t-0 group g: "10"
        B/t-0 group g: "10"
        g reads: "6"
      - do: leave g on B
      - do: config t on A retention.ms=86400000
        A/t retention.ms: "86400000"
      - do: start t in toA
        result: refused
      - do: produce pB B/t-0 2
        A/t-0 log: 0-5:k9@0 6:reset@130 7-11:k10@130
        A/t-0 offsets: start=0 lso=12 hw=12
        B/t-0 log: 0-5:k9@0 6:reset@130 7-11:k10@130
        B/t-0 offsets: start=0 lso=12 hw=12
      - do: stop t in toA
        A/t-0 lme: '@130'
        A/t-0 log: 0-5:k9@0 6:reset@130 7-11:k10@130 12:reset@140
        A/t-0 offsets: start=0 lso=13 hw=13
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-5:k9@0 6:reset@130 7-11:k10@130 12:reset@140 13-15:k9@140
        A/t-0 offsets: start=0 lso=16 hw=16
      - do: elect B/t-0
      - do: wait 5s
