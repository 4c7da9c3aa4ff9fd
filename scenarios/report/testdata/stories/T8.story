T8: --protocol first

A's transaction coordinator goes down for good, which leaves a transaction open. B mirrors it.
Expected: The stop aborts it, which unblocks consumers. Truncating to the last stable offset would lose every record
from there on.

1. produce tx A/t-0 1
2. until quiet
      0.1s  a2      transaction of tx is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0@0 from a producer (transactional)
            tx      t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. fault crash a2
            a2      crashes

4. elect A/t-0 to=a1
            a-log   t-0 elects leader a1 in epoch 1
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  empty  leader b0 in epoch 0

5. start t in m
6. until state B/t-0=MIRRORING
7. until lag B/t-0=0
8. until epoch B/t-0=e1
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
      2.2s  b0      t-0 fetches from a1 at offset 0 (source leader epoch 1)
      2.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a1 at offset 0 (source leader epoch 1)
      2.4s  b0      t-0 appends 0@0 from the source (transactional)
      9.0s  a-log   a2 is fenced
            a-log   __transaction_state-0 has no leader in epoch 1; eligible: [a2]
     12.3s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 1 (2 times)
     14.3s  b-log   t-0 leader epoch bumped to 1
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0  leader b0 in epoch 1

9. stop t in m
10. until state B/t-0=STOPPED
11. until writable B/t-0
            b1      t-0 state EPOCH_FENCING -> MIRRORING
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 2
            b0      t-0 appends abort marker 1@2 while stopping
            b0      t-0 appends reset marker 2@2 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0 1:abort@2 2:reset@2  leader b0 in epoch 2

12. produce q B/t-0 1
            b0      t-0 appends 3@2 from a producer
            q       t-0 acknowledged at 3 by b0
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0 1:abort@2 2:reset@2 3@2  leader b0 in epoch 2

13. consume r B/t-0 read-committed
14. until read r=1
            r       t-0 consumes 0-3

15. wait 1s

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 2m1s
  no records lost
