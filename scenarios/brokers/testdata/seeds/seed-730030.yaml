schema: mirrorsim.evidence/1
scenario: seed-730030
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    steps:
      - do: elect A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: reset-offset g A/t-0 to=0
        A/t-0 group g: "0"
      - do: start t in toB
        B/t-0 group g: "0"
        B/t-0 isr: "2"
        B/t-0 log: empty
        B/t-0 offsets: start=0 lso=0 hw=0
        B/t-0 state: MIRRORING
      - do: elect A/t-0
      - do: stop t in toB
        B/t-0 log: 0:reset@12
        B/t-0 offsets: start=0 lso=1 hw=1
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: produce txA A/t-0 2
        A/t-0 log: 0-1:k11@2
        A/t-0 offsets: start=0 lso=0 hw=2
      - do: abort txA on A
        A/t-0 log: 0-1:k11@2 2:abort@2
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: wait 5s
