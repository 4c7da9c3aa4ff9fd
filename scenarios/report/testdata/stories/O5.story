O5: --protocol first

A group's offset 5 is synced. It then commits 10 on A, but B is stopped before the next sync. The group moves to B.
Expected: The group rereads records and skips none. The report counts the 5 records read twice.

1. produce p A/t-0 5
      0.1s  a0      t-0 appends 0-4@0 from a producer
            p       t-0 acknowledged at 0-4 by a0
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. consume g A/t-0

3. start t in m
4. until committed g B/t-0=5
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-4
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-4@0 from the source
      5.1s  a1      t-0 offset of group g is set to 5@0 by its consumer
        1m  b1      t-0 offset of group g is set to 5@0 by the mirror
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  0-4@0  leader b0 in epoch 0

5. produce p A/t-0 5
6. until read g=10
7. until lag B/t-0=0
8. until leo B/t-0=10
            a0      t-0 appends 5-9@0 from a producer
            g       t-0 consumes 5-9
            p       t-0 acknowledged at 5-9 by a0
            b0      t-0 appends 5-9@0 from the source
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0  high watermark 6  leader b0 in epoch 0
  |      b1: 0-5@0

9. leave g
            a1      t-0 offset of group g is set to 10@0 by its consumer
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0  leader b0 in epoch 0

10. stop t in m
11. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 10
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 10@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0 10:reset@1  leader b0 in epoch 1

12. consume g B/t-0
13. until committed g B/t-0=11
            b0      t-0 is writable
            g       joins its group on B, generation 1
            g       t-0 committed offset is 5@0 on B
            g       t-0 consumes 5-10
      1m5s  b1      t-0 offset of group g is set to 11@1 by its consumer

14. leave g on B

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 10, source log end 10, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 5.2s
  no records lost
  group g on B: 5 records read again, 0 skipped
