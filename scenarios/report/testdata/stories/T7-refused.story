T7-refused: --protocol first

B has mirrored an open transaction and is stopped while its ISR is below min.insync.replicas.
Expected: The stop retries the marker before it goes on. Without the marker, read_committed consumers would block
forever.

1. produce tx A/t-0 2
      0.1s  a1      transaction of tx is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0-1@0 from a producer (transactional)
            tx      t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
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

5. fault crash b1 for 40s
6. until isr B/t-0=1
            b1      crashes
      9.0s  b-log   b1 is fenced
            b-log   t-0 ISR is [b0]; eligible: [b1]
            b-log   __transaction_state-1 elects leader b2 in epoch 1

7. stop t in m
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b2      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 2

8. wait 1s
9. until state B/t-0=STOPPED
10. until quiet
            b2      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
     40.4s  b1      restarts (incarnation 2)
            b-log   b1 is fenced
            b-log   t-0 ISR is [b0]
            b-log   b1 is unfenced
     40.9s  b-log   t-0 ISR is [b0 b1]
     41.5s  b0      t-0 appends abort marker 2@1 while stopping
            b0      t-0 appends reset marker 3@1 while stopping
            b2      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:abort@1 3:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
