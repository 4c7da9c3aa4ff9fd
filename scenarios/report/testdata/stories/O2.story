O2: --protocol first

A group commits offset 50 on A. B mirrors the records and the offset and is stopped. The group moves to B and
commits 51, after the reset marker.
Expected: Commits made after the failover are not overwritten. The offset stays at 51 for three sync intervals.

1. produce p A/t-0 50 batch=10
      0.1s  a0      t-0 appends 0-49@0 from a producer
            p       t-0 acknowledged at 0-40 by a0
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. consume g A/t-0
3. until read g=50
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-49

4. leave g
            a1      t-0 offset of group g is set to 50@0 by its consumer

5. start t in m
6. until committed g B/t-0=50
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-49@0 from the source
        1m  b1      t-0 offset of group g is set to 50@0 by the mirror
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  0-49@0  leader b0 in epoch 0

7. stop t in m
8. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 50
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 50@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  0-49@0 50:reset@1  leader b0 in epoch 1

9. consume g B/t-0
10. until committed g B/t-0=51
            b0      t-0 is writable
            g       joins its group on B, generation 1
            g       t-0 committed offset is 50@0 on B
            g       t-0 consumes 50
      1m5s  b1      t-0 offset of group g is set to 51@1 by its consumer

11. leave g on B

12. after 190s describe B/t-0 in m
     4m15s  b-admin t-0 described: desired stopped, STOPPED, lag unknown, last mirrored epoch 0

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 50, source log end 50, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 3m15s
  no records lost
