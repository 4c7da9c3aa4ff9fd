C9-mended: --protocol first

Like C9, but the disk of A's leader is repaired after 2 seconds.
Expected: The partition recovers by itself, with no duplicates. Its attempt count returns to 0.

1. produce p A/t-0 8
      0.1s  a0      t-0 appends 0-7@0 from a producer
            p       t-0 acknowledged at 0-7 by a0
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce p A/t-1 3
3. until quiet
            a1      t-1 appends 0-2@0 from a producer
            p       t-1 acknowledged at 0-2 by a1
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

4. fault corrupt A/t-0 offset=4 for 2s
            a0      the batch at offset 4 of t-0 is corrupted on disk

5. start t in m
6. until state B/t-0=FAILED
7. until leo B/t-0=8
8. until attempts B/t-0=0
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-3@0 from the source
            b0      t-0 stops fetching at offset 4
            b1      t-1 appends 0-2@0 from the source
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 1
      1.4s  b1      t-0 state FAILED -> MIRRORING
            b0      t-0 fetches from a0 at offset 4 (source leader epoch 0)
            b0      t-0 stops fetching at offset 4
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 2
      2.1s  a0      the corrupt batch at offset 4 of t-0 is repaired
      3.4s  b1      t-0 state FAILED -> MIRRORING
      3.5s  b0      t-0 fetches from a0 at offset 4 (source leader epoch 0)
            b0      t-0 appends 4-7@0 from the source
            b1      t-0 state MIRRORING is stored again
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  0-7@0  high watermark 4  leader b0 in epoch 0
  |      b1: 0-4@0
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  0-2@0  leader b1 in epoch 0

9. live
      3.6s  b0      t-0 fetches from a0 at offset 8 (source leader epoch 0)
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  0-7@0  leader b0 in epoch 0

