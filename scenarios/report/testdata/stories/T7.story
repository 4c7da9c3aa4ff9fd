T7: --protocol first --set abort-failure=retry

B is stopped with an open transaction. An in-sync follower is disconnected for 45 seconds, so the marker's append
times out.
Expected: The stop waits for the marker and does not append it twice. The reset marker follows once it is committed.

1. produce tx A/t-0 2
      0.1s  a1      transaction of tx is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0-1@0 from a producer (transactional)
            tx      t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-1@0 from the source (transactional)
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 0

6. fault cut b1>b0 for 45s at-point stop.epoch-bumped

8. stop t in m
9. until leo B/t-0>=3
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b2      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 2
            b2      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            network partition from b1 to b0
            b0      t-0 appends abort marker 2@1 while stopping
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:abort@1  high watermark 2  leader b0 in epoch 1
  |      b1: 0-1@0

11. after 35s describe B/t-0 in m
12. until state B/t-0=STOPPED
13. until quiet
     35.4s  b-admin t-0 described: desired stopped, STOPPING, lag unknown, last mirrored epoch 0
     45.4s  network is restored from b1 to b0
     46.4s  b0      t-0 appends reset marker 3@1 while stopping
            b2      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:abort@1 3:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
