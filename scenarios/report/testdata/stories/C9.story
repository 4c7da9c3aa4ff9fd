C9: --protocol first

A bit flips in offset 4 of partition 0 on A's leader before B has mirrored it.
Expected: Only that partition fails, and the batch is never appended. It stays FAILED at offset 4 once its retries
run out. Partition 1 keeps mirroring.

1. produce p A/t-0 8
      0.1s  a0      t-0 appends 0-7@0 from a producer
            p       t-0 acknowledged at 0-7 by a0
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a0 in epoch 0
  | B/t-1  empty  leader b0 in epoch 0

2. produce p A/t-1 3
3. until quiet
            a0      t-1 appends 0-2@0 from a producer
            p       t-1 acknowledged at 0-2 by a0
  | A/t-1  0-2@0  leader a0 in epoch 0
  | B/t-1  empty  leader b0 in epoch 0

4. fault corrupt A/t-0 offset=4
            a0      the batch at offset 4 of t-0 is corrupted on disk

5. start t in m
6. until state B/t-0=FAILED
7. until leo B/t-1=3
8. until attempts B/t-0=4
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b0      t-1 state UNKNOWN -> PREPARING
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0, t-1 looks up the LME at a1: none
            b0      t-0, t-1 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0, t-1 stops fetching at offset 0
            b0      t-0, t-1 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0, t-1 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-1 appends 0-2@0 from the source
            b0      t-0 appends 0-3@0 from the source
            b0      t-0 stops fetching at offset 4
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 1
      1.4s  b1      t-0 state FAILED -> MIRRORING
            b0      t-0 fetches from a0 at offset 4 (source leader epoch 0)
            b0      t-0 stops fetching at offset 4
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 2
      3.4s  b1      t-0 state FAILED -> MIRRORING
      3.5s  b0      t-0 fetches from a0 at offset 4 (source leader epoch 0)
            b0      t-0 stops fetching at offset 4
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 3
      7.5s  b1      t-0 state FAILED -> MIRRORING
      7.6s  b0      t-0 fetches from a0 at offset 4 (source leader epoch 0)
            b0      t-0 stops fetching at offset 4
            b1      t-0 state MIRRORING -> FAILED: a batch of the source is corrupt; attempt 4
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  0-3@0  leader b0 in epoch 0
  | A/t-1  0-2@0  leader a0 in epoch 0
  | B/t-1  0-2@0  leader b0 in epoch 0

9. produce p A/t-1 5
10. until leo B/t-1=8
11. until lag B/t-1=0
            a0      t-1 appends 3-7@0 from a producer
            p       t-1 acknowledged at 3-7 by a0
            b0      t-1 appends 3-7@0 from the source
  | A/t-1  0-7@0  leader a0 in epoch 0
  | B/t-1  0-7@0  leader b0 in epoch 0

12. consume r B/t-1
13. until read r=8
      7.7s  r       t-1 consumes 0-7

14. live

t-0: no failover completed, A was the original source
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  unavailable: 4 out of a consumer's reach when the run ends
    A 4@0 key=9 value=5, acknowledged
    A 5@0 key=9 value=6, acknowledged
    A 6@0 key=9 value=7, acknowledged
    A 7@0 key=9 value=8, acknowledged
