schema: mirrorsim.evidence/1
scenario: evidence
kafka: 4.4.0 1156b2752aaa28ea
runs:
  - count: 1
    steps:
      - do: produce p A/t-0 3
        A/t-0 isr: "1"
        A/t-0 log: 0-2:k4@0
        A/t-0 offsets: start=0 lso=3 hw=3
      - do: produce tx A/t-0 1
        A/t-0 log: 0-2:k4@0 3:k5@0
        A/t-0 offsets: start=0 lso=3 hw=4
      - do: abort tx
        A/t-0 log: 0-2:k4@0 3:k5@0 4:abort@0
        A/t-0 offsets: start=0 lso=5 hw=5
      - do: consume g A/t-0 read-committed
        A/t-0 group g: "5"
        g reads: "3"
      - do: leave g
      - do: delete-records A/t-0 before=1
        A/t-0 log: 1-2:k4@0 3:k5@0 4:abort@0
        A/t-0 offsets: start=1 lso=5 hw=5
      - do: wait 5s
