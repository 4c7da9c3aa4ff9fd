E2-group: --protocol first

A's 3 records have leader epoch 7; B is in epoch 1. A group commits offset 3 with epoch 7 on A and moves to B after
the failover.
Expected: The group resumes on the destination. Without an epoch bump it would treat B's metadata as stale and wait
forever.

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

5. consume g A/t-0
6. until read g=3
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-2

7. leave g
            a1      t-0 offset of group g is set to 3@7 by its consumer

8. start t in m
9. until committed g B/t-0=3
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b1      t-0 looks up the LME at a1: none
      0.3s  b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b1      t-0 stops fetching at offset 0
            b1      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
      0.4s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b1      t-0 stops fetching at offset 0 (2 times)
            b-log   t-0 leader epoch bumped to 7
            b1      t-0 state EPOCH_FENCING -> MIRRORING
      0.5s  b1      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b1      t-0 appends 0-2@7 from the source
        1m  b1      t-0 offset of group g is set to 3@7 by the mirror
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7  leader b1 in epoch 7

10. consume g B/t-0

11. stop t in m
12. until state B/t-0=STOPPED
13. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b1      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 7
            b-log   t-0 leader epoch bumped to 8
            b1      t-0 appends reset marker 3@8 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b1      t-0 is writable
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7 3:reset@8  leader b1 in epoch 8

14. produce q B/t-0 1
15. until read g=4 within 1m
            b1      t-0 appends 4@8 from a producer
            q       t-0 acknowledged at 4 by b1
            g       joins its group on B, generation 1
            g       t-0 committed offset is 3@7 on B
            g       t-0 consumes 3-4
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7 3:reset@8 4@8  leader b1 in epoch 8

16. leave g on B
            b1      t-0 offset of group g is set to 5@8 by its consumer

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 7
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.3s
  no records lost
