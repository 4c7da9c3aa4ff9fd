L4: --protocol first

Compaction has left offsets 0, 3 and 7 on A. B mirrors them and is compacted in turn.
Expected: Offsets and gaps are preserved on every replica. Truncation and epoch lookups work even where an offset
has no record.

1. produce p A/t-0 8
2. until quiet
      0.1s  a0      t-0 appends 0-7@0 from a producer
            p       t-0 acknowledged at 0-7 by a0
  | A/t-0  0-7@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. compact A/t-0 keep=0,3,7
            a0      t-0 compaction removes batch 1
            a0      t-0 compaction removes batch 2
            a0      t-0 compaction removes batch 4
            a0      t-0 compaction removes batch 5
            a0      t-0 compaction removes batch 6
            a1      t-0 compaction removes batch 1
            a1      t-0 compaction removes batch 2
            a1      t-0 compaction removes batch 4
            a1      t-0 compaction removes batch 5
            a1      t-0 compaction removes batch 6
  | A/t-0  0@0 3@0 7@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

4. start t in B/m
5. until state B/t-0=MIRRORING
6. until leo B/t-0=8
7. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0@0 from the source
            b0      t-0 appends 3@0 from the source
            b0      t-0 appends 7@0 from the source
  | A/t-0  0@0 3@0 7@0  leader a0 in epoch 0
  | B/t-0  0@0 3@0 7@0  leader b0 in epoch 0

8. consume r B/t-0
9. until read r=3
            r       t-0 consumes 0-7

10. compact B/t-0 keep=0,7
            b0      t-0 compaction removes batch 3
            b1      t-0 compaction removes batch 3
  | A/t-0  0@0 3@0 7@0  leader a0 in epoch 0
  | B/t-0  0@0 7@0  leader b0 in epoch 0

11. produce p A/t-0 2
12. until leo B/t-0=10
            a0      t-0 appends 8-9@0 from a producer
            p       t-0 acknowledged at 8-9 by a0
            b0      t-0 appends 8-9@0 from the source
  | A/t-0  0@0 3@0 7-9@0  leader a0 in epoch 0
  | B/t-0  0@0 7-9@0  high watermark 8  leader b0 in epoch 0
  |      b1: 0@0 7@0

13. stop t in B/m
14. until state B/t-0=STOPPED
15. until quiet
            r       t-0 consumes 8-9
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 10
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 10@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0@0 3@0 7-9@0  leader a0 in epoch 0
  | B/t-0  0@0 7-9@0 10:reset@1  leader b0 in epoch 1

16. start t in A/m
17. until state A/t-0=MIRRORING
18. until lag A/t-0=0
19. until quiet
      0.5s  a-log   t is asked to start mirroring (mirror m)
            a1      t-0 state UNKNOWN -> PREPARING
            a0      t-0 looks up the LME at b1: epoch 0
            a0      t-0 has nothing to truncate at offset 10 (alignment to the LME)
            r       t-0 consumes 10
            a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
      0.6s  a0      t-0 stops fetching at offset 10
            a0      t-0 finishes alignment at offset 10
            a1      t-0 state PREPARING -> MIRRORING
            a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
      0.7s  a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 10 (2 times)
            a-log   t-0 leader epoch bumped to 1
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
      0.8s  a0      t-0 appends reset marker 10@1 from the source
  | A/t-0  0@0 3@0 7-9@0 10:reset@1  leader a0 in epoch 1
  | B/t-0  0@0 7-9@0 10:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 10, source log end 10, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.0s
  no records lost
