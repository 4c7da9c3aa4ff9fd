schema: mirrorsim.evidence/1
scenario: seed-730095
kafka: 4.2.0-SNAPSHOT c941059667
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
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=3 lso=3 hw=3
        B/t-0 log: empty
        B/t-0 offsets: start=3 lso=3 hw=3
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 3:reset@11
        B/t-0 offsets: start=3 lso=4 hw=4
        B/t-0 state: STOPPED
      - do: produce txB B/t-0 2
        B/t-0 log: 3:reset@11 4-5:k12@11
        B/t-0 offsets: start=3 lso=4 hw=6
      - do: produce txA A/t-0 1
        A/t-0 log: 3:k11@0
        A/t-0 offsets: start=3 lso=3 hw=4
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=4 lso=4 hw=4
      - do: start t in toA
        A/t-0 log: 3:reset@11 4-5:k12@11
        A/t-0 offsets: start=3 lso=4 hw=6
        A/t-0 state: MIRRORING
      - do: produce pB B/t-0 4
        A/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11
        A/t-0 offsets: start=3 lso=4 hw=10
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11
        B/t-0 offsets: start=3 lso=4 hw=10
      - do: abort txB
        A/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11
        A/t-0 offsets: start=3 lso=11 hw=11
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11
        B/t-0 offsets: start=3 lso=11 hw=11
      - do: pause t in toA
        A/t-0 state: PAUSED
      - do: produce txB B/t-0 1
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11
        B/t-0 offsets: start=3 lso=11 hw=12
      - do: abort txB
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11 12:abort@11
        B/t-0 offsets: start=3 lso=13 hw=13
      - do: resume t in toA
        A/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11 12:abort@11
        A/t-0 offsets: start=3 lso=13 hw=13
        A/t-0 state: MIRRORING
      - do: stop t in toA
        A/t-0 lme: '@11'
        A/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11 12:abort@11
          13:reset@22
        A/t-0 offsets: start=3 lso=14 hw=14
        A/t-0 state: STOPPED
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=14 lso=14 hw=14
      - do: abort txA
        A/t-0 log: 14:abort@22
        A/t-0 offsets: start=14 lso=15 hw=15
      - do: produce txB B/t-0 2
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11 12:abort@11
          13-14:k12@11
        B/t-0 offsets: start=3 lso=13 hw=15
      - do: abort txB on B
        B/t-0 log: 3:reset@11 4-5:k12@11 6-9:k10@11 10:abort@11 11:k12@11 12:abort@11
          13-14:k12@11 15:abort@11
        B/t-0 offsets: start=3 lso=16 hw=16
      - do: wait 5s
