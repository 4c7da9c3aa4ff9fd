O1-stop: --protocol first

B has mirrored 7 records when a group commits offset 10 on A. Offsets are synced, B is stopped, and it takes records
8-11. The group moves to B.
Expected: The group skips none of the destination's new records. It resumes at 7; from 10 it would miss 8 and 9.

1. produce p A/t-0 7
      0.1s  a0      t-0 appends 0-6@0 from a producer
            p       t-0 acknowledged at 0-6 by a0
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until leo B/t-0=7
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-6@0 from the source
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  0-6@0  leader b0 in epoch 0

4. fault cut a0>b0
            network partition from a0 to b0

5. produce p A/t-0 3
            a0      t-0 appends 7-9@0 from a producer
            p       t-0 acknowledged at 7-9 by a0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-6@0  leader b0 in epoch 0

6. consume g A/t-0
7. until read g=10
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-9

8. leave g
9. until committed g B/t-0=7 within 2m or-go-on
            a1      t-0 offset of group g is set to 10@0 by its consumer
      4.4s  b0      t-0 fetches from a0 at offset 7 (source leader epoch 0) (14 times)
        1m  b1      t-0 offset of group g is set to 7@0 by the mirror

11. stop t in m
12. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 7
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 7@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-6@0 7:reset@1  leader b0 in epoch 1

13. after 2s produce q B/t-0 4
      1m2s  b0      t-0 appends 8-11@1 from a producer
            q       t-0 acknowledged at 8-11 by b0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-6@0 7:reset@1 8-11@1  leader b0 in epoch 1

14. consume g B/t-0 reset=earliest
15. until read g=14 within 1m or-go-on
            g       joins its group on B, generation 1
            g       t-0 committed offset is 7@0 on B
            g       t-0 consumes 7-11

17. leave g on B
            b1      t-0 offset of group g is set to 12@1 by its consumer

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 10, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 2.3s
  lost: 3 not yet mirrored when the failover began
    A 7@0 key=9 value=8, acknowledged
    A 8@0 key=9 value=9, acknowledged
    A 9@0 key=9 value=10, acknowledged
