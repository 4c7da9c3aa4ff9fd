N7: --protocol first --set lookup-missing=minus-one

B is promoted and its mirror is deleted, and the LME with it. A's partition 1 has two epochs, and its log starts above B's.
Expected: The lookup returns -1, so A truncates everything, even below its log start, and copies B's log from offset 0.

1. produce p A/t-1 2
      0.1s  a1      t-1 appends 0-1@0 from a producer
            p       t-1 acknowledged at 0-1 by a1
  | A/t-0  empty  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. elect A/t-1
            a-log   t-1 elects leader a0 in epoch 1
  | A/t-1  0-1@0  leader a0 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

3. produce p A/t-1 2
      0.2s  a0      t-1 appends 2-3@1 from a producer
            p       t-1 acknowledged at 2-3 by a0
  | A/t-1  0-1@0 2-3@1  leader a0 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

4. start t in B/m
5. until hw B/t-1=4
6. until quiet
      0.3s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a0 at offset 0 (source leader epoch 1)
      0.4s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a0 at offset 0 (source leader epoch 1)
      0.5s  b1      t-1 appends 0-1@0 from the source
            b0      t-1 state MIRRORING -> EPOCH_FENCING
            b1      t-1 stops fetching at offset 2 (2 times)
            b-log   t-1 leader epoch bumped to 1
            b0      t-1 state EPOCH_FENCING -> MIRRORING
      0.6s  b1      t-1 fetches from a0 at offset 2 (source leader epoch 1)
            b1      t-1 appends 2-3@1 from the source
  | A/t-1  0-1@0 2-3@1  leader a0 in epoch 1
  | B/t-1  0-1@0 2-3@1  leader b1 in epoch 1

7. stop t in B/m
8. until writable B/t-*
9. until quiet
      1.0s  b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 0
            b1      t-1 stops fetching at offset 4
            b1      t-0 stores the last mirrored epoch (LME): none
            b0      t-1 stores the last mirrored epoch (LME): epoch 1
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 0@1 while stopping
            b-log   t-1 leader epoch bumped to 2
            b1      t-1 appends reset marker 4@2 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-1 state STOPPING -> STOPPED
            b0      t-0 is writable
            b1      t-1 is writable
  | A/t-0  empty  leader a0 in epoch 0
  | B/t-0  0:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2-3@1  leader a0 in epoch 1
  | B/t-1  0-1@0 2-3@1 4:reset@2  leader b1 in epoch 2

10. delete B/m
            b-log   t leaves mirror m
            b-log   mirror m is deleted
            b0      t-0 is read-only
            b0      t-1 LME in mirror m is deleted
            b0      t-1 state in mirror m is deleted
            b1      t-1 is read-only
            b1      t-0 LME in mirror m is deleted
            b1      t-0 state in mirror m is deleted

11. retention A/t-1 before=1
12. until start A/t-1=1
13. until quiet
            a0      t-1 log start offset moves from 0 to 1
  | A/t-1  1@0 2-3@1  log start 1  leader a0 in epoch 1
  |      a1: 0-1@0 2-3@1
  | B/t-1  0-1@0 2-3@1 4:reset@2  leader b1 in epoch 2

14. start t in A/m
15. until state A/t-*=MIRRORING
16. until hw A/t-1=5
17. until quiet
            a-log   t is asked to start mirroring (mirror m)
            a0      t-1 state UNKNOWN -> PREPARING
            a1      t-0 state UNKNOWN -> PREPARING
      1.1s  a0      t-0, t-1 looks up the LME at b1: none
            a0      t-1 truncates from offset 4 to 0 (alignment to the LME)
            a0      t-1 log start offset moves from 1 to 0
            a1      t-1 truncates from offset 4 to 0 (offset out of range)
            a0      t-1 fetches from b1 at offset 0 (source leader epoch 2)
            a0      t-0 fetches from b0 at offset 0 (source leader epoch 1)
            a0      t-0, t-1 stops fetching at offset 0
            a0      t-0, t-1 finishes alignment at offset 0
            a0      t-1 state PREPARING -> MIRRORING
            a1      t-0 state PREPARING -> MIRRORING
      1.2s  a0      t-1 fetches from b1 at offset 0 (source leader epoch 2)
            a0      t-0 fetches from b0 at offset 0 (source leader epoch 1)
            a0      t-1 appends 0-1@0 from the source
            a0      t-1 appends 2-3@1 from the source
            a0      t-1 state MIRRORING -> EPOCH_FENCING
            a0      t-1 stops fetching at offset 4 (2 times)
            a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 0 (2 times)
      1.3s  a-log   t-1 leader epoch bumped to 2
            a0      t-1 state EPOCH_FENCING -> MIRRORING
            a-log   t-0 leader epoch bumped to 1
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-1 fetches from b1 at offset 4 (source leader epoch 2)
            a0      t-0 fetches from b0 at offset 0 (source leader epoch 1)
            a0      t-1 appends reset marker 4@2 from the source
      1.4s  a0      t-0 appends reset marker 0@1 from the source
  | A/t-0  0:reset@1  leader a0 in epoch 1
  | B/t-0  0:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2-3@1 4:reset@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2-3@1 4:reset@2  leader b1 in epoch 2

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 4, source log end 4, LME 1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  copied again: 3 truncated, but still on the new source or the active cluster
    A 1@0 key=9 value=2, acknowledged
    A 2@1 key=9 value=3, acknowledged
    A 3@1 key=9 value=4, acknowledged
