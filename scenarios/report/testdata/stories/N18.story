N18: --protocol first

Each of A's partitions changes its leader twice during a transaction. One then ends in a COMMIT marker and the other in an ABORT
marker, two epochs above the last data batch. B mirrors both and fails over, and A fails back.
Expected: A marker counts like any other mirrored batch. The LME is the marker's epoch, the stop bumps above it, and the failback
copies nothing again.

1. produce committer A/t-0 2
      0.1s  a0      transaction of committer is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0-1@0 from a producer (transactional)
            committer t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce aborter A/t-1 2
            a1      transaction of aborter is Ongoing, was Empty (producer ID 1000, epoch 0, 1 partition)
            a1      t-1 appends 0-1@0 from a producer (transactional)
            aborter t-1 acknowledged at 0-1 by a1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. elect A/t-0
3. elect A/t-1
3. until quiet
            a-log   t-0 elects leader a1 in epoch 1
            a-log   t-1 elects leader a0 in epoch 1
            a-log   t-0 elects leader a0 in epoch 2
            a0      t-0 reports divergence to a1: epoch 0 ends at offset 2
            a1      t-0 has nothing to truncate at offset 2 (diverging epoch)
            a-log   t-1 elects leader a1 in epoch 2
            a1      t-1 reports divergence to a0: epoch 0 ends at offset 2
            a0      t-1 has nothing to truncate at offset 2 (diverging epoch)
  | A/t-0  0-1@0  leader a0 in epoch 2
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  0-1@0  leader a1 in epoch 2
  | B/t-1  empty  leader b1 in epoch 0

4. commit committer
            committer commits its transaction on A (producer ID 0, epoch 0)
            a0      transaction of committer is PrepareCommit, was Ongoing (producer ID 0, epoch 1, 1 partition)
            a0      t-0 appends commit marker 2@2 from the transaction coordinator
            committer transaction commit succeeds
  | A/t-0  0-1@0 2:commit@2  high watermark 2  leader a0 in epoch 2
  | B/t-0  empty  leader b0 in epoch 0

5. abort aborter
6. until lso A/t-*=3
            aborter aborts its transaction on A (producer ID 1000, epoch 0)
            a1      transaction of aborter is PrepareAbort, was Ongoing (producer ID 1000, epoch 1, 1 partition)
            a0      transaction of committer is CompleteCommit, was PrepareCommit (producer ID 0, epoch 1, 0 partitions)
            a1      t-1 appends abort marker 2@2 from the transaction coordinator
            aborter transaction abort succeeds
            a1      transaction of aborter is CompleteAbort, was PrepareAbort (producer ID 1000, epoch 1, 0 partitions)
  | A/t-0  0-1@0 2:commit@2  leader a0 in epoch 2
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  0-1@0 2:abort@2  leader a1 in epoch 2
  | B/t-1  empty  leader b1 in epoch 0

7. start t in B/m
8. until hw B/t-*=3
9. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
      0.3s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 2)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 2)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 2)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 2)
      0.4s  b0      t-0 appends 0-1@0 from the source (transactional)
            b1      t-0 state MIRRORING -> EPOCH_FENCING
            b1      t-1 appends 0-1@0 from the source (transactional)
            b0      t-1 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 2 (2 times)
            b1      t-1 stops fetching at offset 2 (2 times)
            b-log   t-0, t-1 leader epoch bumped to 2
            b1      t-0 state EPOCH_FENCING -> MIRRORING
            b0      t-1 state EPOCH_FENCING -> MIRRORING
      0.5s  b0      t-0 fetches from a0 at offset 2 (source leader epoch 2)
            b1      t-1 fetches from a1 at offset 2 (source leader epoch 2)
            b0      t-0 appends commit marker 2@2 from the source
            b1      t-1 appends abort marker 2@2 from the source
  | A/t-0  0-1@0 2:commit@2  leader a0 in epoch 2
  | B/t-0  0-1@0 2:commit@2  leader b0 in epoch 2
  | A/t-1  0-1@0 2:abort@2  leader a1 in epoch 2
  | B/t-1  0-1@0 2:abort@2  leader b1 in epoch 2

10. stop t in B/m
11. until writable B/t-*
12. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-1 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 2
            b0      t-1 stores the last mirrored epoch (LME): epoch 2
            b-log   t-0, t-1 leader epoch bumped to 3
            b0      t-0 appends reset marker 3@3 while stopping
            b1      t-1 appends reset marker 3@3 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-1 state STOPPING -> STOPPED
            b0      t-0 is writable
            b1      t-1 is writable
  | A/t-0  0-1@0 2:commit@2  leader a0 in epoch 2
  | B/t-0  0-1@0 2:commit@2 3:reset@3  leader b0 in epoch 3
  | A/t-1  0-1@0 2:abort@2  leader a1 in epoch 2
  | B/t-1  0-1@0 2:abort@2 3:reset@3  leader b1 in epoch 3

13. start t in A/m
14. until same-log A/t-* B/t-*
15. until quiet
      0.6s  a-log   t is asked to start mirroring (mirror m)
            a1      t-0 state UNKNOWN -> PREPARING
            a0      t-1 state UNKNOWN -> PREPARING
            a0      t-0 looks up the LME at b1: epoch 2
            a0      t-0 has nothing to truncate at offset 3 (alignment to the LME)
            a1      t-1 looks up the LME at b1: epoch 2
            a1      t-1 has nothing to truncate at offset 3 (alignment to the LME)
      0.7s  a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
            a1      t-1 fetches from b1 at offset 3 (source leader epoch 3)
            a0      t-0 stops fetching at offset 3
            a0      t-0 finishes alignment at offset 3
            a1      t-0 state PREPARING -> MIRRORING
            a1      t-1 stops fetching at offset 3
            a1      t-1 finishes alignment at offset 3
            a0      t-1 state PREPARING -> MIRRORING
            a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
            a1      t-1 fetches from b1 at offset 3 (source leader epoch 3)
      0.8s  a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-1 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 3 (2 times)
            a1      t-1 stops fetching at offset 3 (2 times)
            a-log   t-0, t-1 leader epoch bumped to 3
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-1 state EPOCH_FENCING -> MIRRORING
      0.9s  a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
            a1      t-1 fetches from b1 at offset 3 (source leader epoch 3)
            a0      t-0 appends reset marker 3@3 from the source
            a1      t-1 appends reset marker 3@3 from the source
  | A/t-0  0-1@0 2:commit@2 3:reset@3  leader a0 in epoch 3
  | B/t-0  0-1@0 2:commit@2 3:reset@3  leader b0 in epoch 3
  | A/t-1  0-1@0 2:abort@2 3:reset@3  leader a1 in epoch 3
  | B/t-1  0-1@0 2:abort@2 3:reset@3  leader b1 in epoch 3

t-0, t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 2
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 2
  both clusters were writable for 0.0s
  no records lost
