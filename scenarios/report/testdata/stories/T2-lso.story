T2-lso: --protocol first --set fetch-bound=lso

Like T2, but B fetches only up to the source's last stable offset.
Expected: One open transaction holds back every later record. The failover loses 8 of 10 records, 7 of them outside
the transaction.

1. produce p A/t-0 2
      0.1s  a0      t-0 appends 0-1@0 from a producer
            p       t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. produce tx A/t-0 1
            a1      transaction of tx is Ongoing, was Empty (producer ID 1000, epoch 0, 1 partition)
            a0      t-0 appends 2@0 from a producer (transactional)
            tx      t-0 acknowledged at 2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. produce p A/t-0 7
4. until quiet
            a0      t-0 appends 3-9@0 from a producer
            p       t-0 acknowledged at 3-9 by a0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

5. start t in m
6. until state B/t-0=MIRRORING
7. until hw B/t-0=2
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
      0.3s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-1@0 from the source
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 0

9. stop t in m
10. until state B/t-0=STOPPED
11. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 2
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 2@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 10, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 8 not yet mirrored when the failover began
    A 2@0 key=10 value=1, acknowledged
    A 3@0 key=9 value=3, acknowledged
    A 4@0 key=9 value=4, acknowledged
    A 5@0 key=9 value=5, acknowledged
    A 6@0 key=9 value=6, acknowledged
    A 7@0 key=9 value=7, acknowledged
    A 8@0 key=9 value=8, acknowledged
    A 9@0 key=9 value=9, acknowledged
