L1: --protocol first

B mirrors 50 records and is paused. A takes 60 more, and retention removes the first 100.
Expected: The mirror restarts at the source's log start. Offsets 50-99 are never mirrored. B's old records are
reported as trimmed, not as lost in a failover.

1. produce p A/t-0 50 batch=10
      0.1s  a0      t-0 appends 0-49@0 from a producer
            p       t-0 acknowledged at 0-40 by a0
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-49@0 from the source
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  0-49@0  leader b0 in epoch 0

6. pause t in m
7. until state B/t-0=PAUSED
            b-log   t is asked to pause mirroring (mirror m)
            b1      t-0 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 50
            b1      t-0 state PAUSING -> PAUSED

8. produce p A/t-0 60 batch=10
            a0      t-0 appends 50-109@0 from a producer
            p       t-0 acknowledged at 50-100 by a0
  | A/t-0  0-109@0  leader a0 in epoch 0
  | B/t-0  0-49@0  leader b0 in epoch 0

9. delete-records A/t-0 before=100
10. until start A/t-0=100
            a0      t-0 log start offset moves from 0 to 100
  | A/t-0  [100-109]@0  log start 100  leader a0 in epoch 0
  |      a1: 0-109@0
  | B/t-0  0-49@0  leader b0 in epoch 0

11. resume t in m
12. until leo B/t-0=110
13. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state PAUSED -> MIRRORING
            b0      t-0 fetches from a0 at offset 50 (source leader epoch 0)
      0.5s  b0      t-0 truncates from offset 50 to 100 (restart from an empty log)
            b0      t-0 log start offset moves from 0 to 100
            b1      t-0 truncates from offset 50 to 100 (restart from an empty log)
            b1      t-0 log start offset moves from 0 to 100
            b0      t-0 appends 100-109@0 from the source
  | A/t-0  [100-109]@0  log start 100  leader a0 in epoch 0
  |      a1: 0-109@0
  | B/t-0  [100-109]@0  log start 100  leader b0 in epoch 0

