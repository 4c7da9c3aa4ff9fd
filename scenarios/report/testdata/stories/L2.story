L2: --protocol first --set lookup-missing=minus-one

A's log starts at 20. B has 5 records of its own when it starts mirroring.
Expected: The destination drops its log and leaves no hole. It copies from offset 20.

1. produce p A/t-0 25 batch=5
2. until quiet
      0.1s  a0      t-0 appends 0-24@0 from a producer
            p       t-0 acknowledged at 0-20 by a0
  | A/t-0  0-24@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. delete-records A/t-0 before=20
4. until start A/t-0=20
            a0      t-0 log start offset moves from 0 to 20
  | A/t-0  [20-24]@0  log start 20  leader a0 in epoch 0
  |      a1: 0-24@0
  | B/t-0  empty  leader b0 in epoch 0

5. produce q B/t-0 5
            b0      t-0 appends 0-4@0 from a producer
            q       t-0 acknowledged at 0-4 by b0
  | A/t-0  [20-24]@0  log start 20  leader a0 in epoch 0
  |      a1: 0-24@0
  | B/t-0  0-4@0  leader b0 in epoch 0

6. start t in m
7. until leo B/t-0=25
8. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 truncates from offset 5 to 0 (alignment to the LME)
            b1      t-0 truncates from offset 5 to 0 (offset out of range)
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 drops its log, which ended at offset 0, and restarts empty at offset 20
            b0      t-0 log start offset moves from 0 to 20
            b1      t-0 drops its log, which ended at offset 0, and restarts empty at offset 20
            b1      t-0 log start offset moves from 0 to 20
            b0      t-0 stops fetching at offset 20
            b0      t-0 finishes alignment at offset 20
            b1      t-0 state PREPARING -> MIRRORING
      0.4s  b0      t-0 fetches from a0 at offset 20 (source leader epoch 0)
            b0      t-0 appends 20-24@0 from the source
  | A/t-0  [20-24]@0  log start 20  leader a0 in epoch 0
  |      a1: 0-24@0
  | B/t-0  [20-24]@0  log start 20  leader b0 in epoch 0

t-0: no failover completed, A was the original source
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  trimmed: 5 truncated, and below the new source's log start offset
    B 0@0 key=10 value=1, acknowledged
    B 1@0 key=10 value=2, acknowledged
    B 2@0 key=10 value=3, acknowledged
    B 3@0 key=10 value=4, acknowledged
    B 4@0 key=10 value=5, acknowledged
