F2: --protocol first

B mirrors 10 records, is promoted and takes 5. A fails back through a mirror with another name.
Expected: The last mirrored epoch (LME) is found under any mirror name. A keeps its 10 records. A lookup by name
would return -1, and A would copy all 16 offsets.

1. produce p A/t-0 10
      0.1s  a0      t-0 appends 0-9@0 from a producer
            p       t-0 acknowledged at 0-9 by a0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-9@0 from the source
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0  leader b0 in epoch 0

5. stop t in m
6. until state B/t-0=STOPPED
7. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 10
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 10@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0 10:reset@1  leader b0 in epoch 1

8. produce q B/t-0 5
            b0      t-0 appends 11-15@1 from a producer
            q       t-0 acknowledged at 11-15 by b0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0 10:reset@1 11-15@1  leader b0 in epoch 1

9. start t in back
10. until state A/t-0=MIRRORING
11. until lag A/t-0=0
12. until quiet
            a-log   t is asked to start mirroring (mirror back)
            a1      t-0 state UNKNOWN -> PREPARING
      0.5s  a0      t-0 looks up the LME at b1: epoch 0
            a0      t-0 has nothing to truncate at offset 10 (alignment to the LME)
            a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
            a0      t-0 stops fetching at offset 10
            a0      t-0 finishes alignment at offset 10
            a1      t-0 state PREPARING -> MIRRORING
      0.6s  a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
            a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 10 (2 times)
      0.7s  a-log   t-0 leader epoch bumped to 1
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 10 (source leader epoch 1)
      0.8s  a0      t-0 appends reset marker 10@1 from the source
            a0      t-0 appends 11-15@1 from the source
  | A/t-0  0-9@0 10:reset@1 11-15@1  leader a0 in epoch 1
  | B/t-0  0-9@0 10:reset@1 11-15@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 10, source log end 10, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror back: LME 0
  both clusters were writable for 0.0s
  no records lost
