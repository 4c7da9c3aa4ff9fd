L5: --protocol first

All 40 of A's records have expired when B starts mirroring.
Expected: The empty copy starts at the source's log end. A's next record has offset 40 on both clusters.

1. produce p A/t-0 40 batch=10
2. until quiet
      0.1s  a0      t-0 appends 0-39@0 from a producer
            p       t-0 acknowledged at 0-30 by a0
  | A/t-0  0-39@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. delete-records A/t-0
4. until start A/t-0=40
            a0      t-0 log start offset moves from 0 to 40
  | A/t-0  empty  log start 40  end 40  leader a0 in epoch 0
  |      a1: 0-39@0
  | B/t-0  empty  leader b0 in epoch 0

5. start t in m
6. until state B/t-0=MIRRORING
7. until leo B/t-0=40
8. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 drops its log, which ended at offset 0, and restarts empty at offset 40
            b0      t-0 log start offset moves from 0 to 40
            b1      t-0 drops its log, which ended at offset 0, and restarts empty at offset 40
            b1      t-0 log start offset moves from 0 to 40
            b0      t-0 stops fetching at offset 40
            b0      t-0 finishes alignment at offset 40
            b1      t-0 state PREPARING -> MIRRORING
      0.4s  b0      t-0 fetches from a0 at offset 40 (source leader epoch 0)
      0.6s  a1      t-0 log start offset moves from 0 to 40
  | A/t-0  empty  log start 40  end 40  leader a0 in epoch 0
  | B/t-0  empty  log start 40  end 40  leader b0 in epoch 0

9. produce p A/t-0 1
10. until leo B/t-0=41
11. until quiet
      0.9s  a0      t-0 appends 40@0 from a producer
            p       t-0 acknowledged at 40 by a0
            b0      t-0 appends 40@0 from the source
  | A/t-0  40@0  log start 40  leader a0 in epoch 0
  | B/t-0  40@0  log start 40  leader b0 in epoch 0

