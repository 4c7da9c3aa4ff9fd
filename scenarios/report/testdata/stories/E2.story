E2: --protocol first

A's 3 records have leader epoch 7; B is in epoch 1. A consumer reads them on B, and then B's leader changes.
Expected: The consumer never sees an epoch above the one in the metadata. Without an epoch bump it would treat B's
metadata as stale and wait forever.

1. elect A/t-0
1. until quiet
      0.1s  a-log   t-0 elects leader a1 in epoch 1
            a-log   t-0 elects leader a0 in epoch 2
            a-log   t-0 elects leader a1 in epoch 3
            a-log   t-0 elects leader a0 in epoch 4
            a-log   t-0 elects leader a1 in epoch 5
            a-log   t-0 elects leader a0 in epoch 6
            a-log   t-0 elects leader a1 in epoch 7
  | A/t-0  empty  leader a1 in epoch 7
  | B/t-0  empty  leader b0 in epoch 0

2. elect B/t-0
3. until quiet
            b-log   t-0 elects leader b1 in epoch 1
  | A/t-0  empty  leader a1 in epoch 7
  | B/t-0  empty  leader b1 in epoch 1

4. produce p A/t-0 3
            a1      t-0 appends 0-2@7 from a producer
            p       t-0 acknowledged at 0-2 by a1
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  empty  leader b1 in epoch 1

5. start t in m
6. until state B/t-0=MIRRORING
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b1      t-0 looks up the LME at a1: none
      0.3s  b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b1      t-0 stops fetching at offset 0
            b1      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING

7. consume r B/t-0
8. until read r=3
            b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
      0.4s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b1      t-0 stops fetching at offset 0 (2 times)
            b-log   t-0 leader epoch bumped to 7
            b1      t-0 state EPOCH_FENCING -> MIRRORING
      0.5s  b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b1      t-0 appends 0-2@7 from the source
            r       t-0 consumes 0-2
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7  leader b1 in epoch 7

9. elect B/t-0
10. until quiet
            b-log   t-0 elects leader b0 in epoch 8
            b1      t-0 stops fetching at offset 3
            b0      t-0 reads its mirror state: MIRRORING
            b1      t-0 state MIRRORING is stored again
      0.6s  b0      t-0 fetches from a1 at offset 3 (source leader epoch 7)
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7  leader b0 in epoch 8

11. produce p A/t-0 2
12. until read r=5
      1.1s  a1      t-0 appends 3-4@7 from a producer
            p       t-0 acknowledged at 3-4 by a1
            b0      t-0 appends 3-4@7 from the source
            r       t-0 consumes 3-4
  | A/t-0  0-4@7  leader a1 in epoch 7
  | B/t-0  0-4@7  leader b0 in epoch 8

