F11: --protocol first

The disk of follower b2 fills up just before a failover, and is never repaired. b2 keeps fetching, but cannot append the reset marker.
Expected: b2 leaves the ISR, because a fetch alone does not count as catching up. The stop finishes, and B acknowledges writes.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until hw B/t-0=3
4. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0 state UNKNOWN -> PREPARING
      0.2s  b0      t-0 looks up the LME at a0: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b0      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

5. fault disk-full b2
      0.4s  b2      runs out of disk space

6. stop t in m
7. until writable B/t-0 within 1m
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b0      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
     15.0s  b-log   t-0 ISR is [b0 b1]
            b0      t-0 state STOPPING -> STOPPED
     15.1s  b0      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1
  |      b2: 0-2@0

8. produce q B/t-0 1
            b0      t-0 appends 4@1 from a producer
            q       t-0 acknowledged at 4 by b0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1
  |      b2: 0-2@0

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
