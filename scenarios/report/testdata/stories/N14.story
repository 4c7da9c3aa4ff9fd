N14: --protocol first

B's leader crashes at the end of the stop, after it has appended its reset marker and before STOPPED is stored.
Expected: The next leader runs the stop again, and the partition becomes writable. The LME is still that of the mirrored records. The
KIP's text stores it a second time, now with the marker's epoch.

1. start t in m
      0.1s  b-log   t is asked to start mirroring (mirror m)
  | A/t-0  empty  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. produce p A/t-0 3
3. until same-log A/t-0 B/t-0
            b1      t-0 state UNKNOWN -> PREPARING
            a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
      0.2s  b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  high watermark 0  leader b0 in epoch 0
  |      b1: empty
  |      b2: empty

4. fault crash there for 5s at-point stop.producers-reset on=leader B/t-0

5. stop t in m
6. until writable B/t-0
      0.4s  b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b0      crashes
      5.4s  b0      restarts (incarnation 2)
      9.0s  b-log   b0 is fenced
            b-log   t-0 elects leader b1 in epoch 2
            b-log   __mirror_state-0 elects leader b1 in epoch 1
            b1      t-0 reads its mirror state: STOPPING
            b1      t-0 state STOPPING is stored again
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 3
            b1      t-0 appends reset marker 4@3 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b1      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1 4:reset@3  leader b1 in epoch 3
  |      b0: 0-2@0 3:reset@1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
