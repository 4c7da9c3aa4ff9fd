S1: --protocol first

B mirrors 3 records and is paused. A takes another record, and a client writes to B.
Expected: A paused topic stays read-only and resumes without truncating. The client gets READ_ONLY_TOPIC.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

5. pause t in m
6. until state B/t-0=PAUSED
            b-log   t is asked to pause mirroring (mirror m)
            b1      t-0 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 3
            b1      t-0 state PAUSING -> PAUSED

7. produce p A/t-0 1
            a0      t-0 appends 3@0 from a producer
            p       t-0 acknowledged at 3 by a0
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

8. produce q B/t-0 1
            q       t-0 produce fails: READ_ONLY_TOPIC

9. resume t in m
10. until state B/t-0=MIRRORING
11. until lag B/t-0=0
12. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state PAUSED -> MIRRORING
            b0      t-0 fetches from a0 at offset 3 (source leader epoch 0)
      0.5s  b0      t-0 appends 3@0 from the source
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0  leader b0 in epoch 0

