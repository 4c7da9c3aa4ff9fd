schema: mirrorsim.evidence/1
scenario: seed-730145
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2:k9@0
        A/t-0 offsets: start=0 lso=0 hw=3
        B/t-0 log: 0-1:k11@0 2:k9@0
        B/t-0 offsets: start=0 lso=0 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11
        B/t-0 offsets: start=0 lso=5 hw=5
        B/t-0 state: STOPPED
      - do: config t on B retention.ms=
      - do: elect B/t-0
      - do: produce pA A/t-0 3 batch=2
        A/t-0 log: 0-1:k11@0 2-5:k9@0
        A/t-0 offsets: start=0 lso=0 hw=6
      - do: start t in toA
        A/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11
        A/t-0 offsets: start=0 lso=5 hw=5
        A/t-0 state: MIRRORING
      - do: elect B/t-0
      - do: produce pB B/t-0 3
        A/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11 5-7:k10@13
        A/t-0 offsets: start=0 lso=8 hw=8
        B/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11 5-7:k10@13
        B/t-0 offsets: start=0 lso=8 hw=8
      - do: reset-offset g A/t-0 to=2
        A/t-0 group g: "2"
      - do: abort txA
      - do: stop t in toA
        A/t-0 lme: '@13'
        A/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11 5-7:k10@13 8:reset@23
        A/t-0 offsets: start=0 lso=9 hw=9
        A/t-0 state: STOPPED
      - do: produce pA A/t-0 1 batch=2
        A/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11 5-7:k10@13 8:reset@23 9:k9@23
        A/t-0 offsets: start=0 lso=10 hw=10
      - do: elect A/t-0
      - do: produce pB B/t-0 2 batch=2
        B/t-0 log: 0-1:k11@0 2:k9@0 3:abort@11 4:reset@11 5-9:k10@13
        B/t-0 offsets: start=0 lso=10 hw=10
      - do: wait 5s
