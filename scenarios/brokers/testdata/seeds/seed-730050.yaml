schema: mirrorsim.evidence/1
scenario: seed-730050
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: produce txA A/t-0 2
        A/t-0 isr: "2"
        A/t-0 log: 0-1:k11@0
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-1:k11@0
        B/t-0 offsets: start=0 lso=0 hw=2
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 3
        A/t-0 log: 0-1:k11@0 2-4:k9@0
        A/t-0 offsets: start=0 lso=0 hw=5
        B/t-0 log: 0-1:k11@0 2-4:k9@0
        B/t-0 offsets: start=0 lso=0 hw=5
      - do: abort txA
        A/t-0 log: 0-1:k11@0 2-4:k9@0 5:abort@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-1:k11@0 2-4:k9@0 5:abort@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: stop t in toB
        B/t-0 lme: '@0'
        B/t-0 log: 0-1:k11@0 2-4:k9@0 5:abort@0 6:reset@11
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: delete-records B/t-0
        B/t-0 log: empty
        B/t-0 offsets: start=7 lso=7 hw=7
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=6 lso=6 hw=6
      - do: wait 5s
