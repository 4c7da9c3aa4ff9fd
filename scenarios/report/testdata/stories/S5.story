S5: --protocol first --set stop-from=any

The operator pauses a topic and stops it at once, before PAUSING has been stored.
Expected: The stop wins, and the topic becomes writable.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

6. fault delay b0>b2 by=3s
            network delay of 3s from b0 to b2

7. pause t in m
            b-log   t is asked to pause mirroring (mirror m)

8. stop t in m
            b-log   t is asked to stop mirroring and fail over (mirror m)

9. fault heal b0>b2
10. until state B/t-0=STOPPED within 1m
11. until quiet
            network is restored from b0 to b2
      2.9s  b0      t-0 fetches from a0 at offset 3 (source leader epoch 0)
      3.4s  b2      t-0 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 3
            b2      t-0 state PAUSING -> PAUSED
            b2      t-0 state PAUSED -> STOPPING
            b2      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b2      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

12. produce q B/t-0 1
13. until quiet
            b0      t-0 appends 4@1 from a producer
            q       t-0 acknowledged at 4 by b0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
