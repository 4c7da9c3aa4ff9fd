schema: mirrorsim.evidence/1
scenario: seed-730005
kafka: 4.2.0-SNAPSHOT c941059667
runs:
  - count: 1
    faults: [wrongly-accepted]
    steps:
      - do: delete-records A/t-0
        A/t-0 isr: "2"
        A/t-0 log: empty
        A/t-0 offsets: start=0 lso=0 hw=0
      - do: produce pA A/t-0 4 batch=2
        A/t-0 log: 0-3:k9@0
        A/t-0 offsets: start=0 lso=4 hw=4
      - do: start t in toB
        B/t-0 isr: "2"
        B/t-0 log: 0-3:k9@0
        B/t-0 offsets: start=0 lso=4 hw=4
        B/t-0 state: MIRRORING
      - do: produce pA A/t-0 2
        A/t-0 log: 0-5:k9@0
        A/t-0 offsets: start=0 lso=6 hw=6
        B/t-0 log: 0-5:k9@0
        B/t-0 offsets: start=0 lso=6 hw=6
      - do: elect A/t-0
      - do: start t in toA
        A/t-0 state: FAILED
      - do: stop t in toB
        A/t-0 log: 0-5:k9@0 6:reset@275
        A/t-0 offsets: start=0 lso=7 hw=7
        A/t-0 state: MIRRORING
        B/t-0 lme: '@0'
        B/t-0 log: 0-5:k9@0 6:reset@275
        B/t-0 offsets: start=0 lso=7 hw=7
        B/t-0 state: STOPPED
      - do: elect B/t-0
      - do: elect B/t-0
      - do: delete-records A/t-0
        A/t-0 log: empty
        A/t-0 offsets: start=7 lso=7 hw=7
      - do: produce pA A/t-0 1
        result: READ_ONLY_TOPIC
      - do: delete toB
        B/t-0 lme: ""
        B/t-0 state: ""
      - do: wait 5s
