T8: --protocol first

An unclean election on A loses a COMMIT marker, leaving the transaction open forever. B mirrors it.
Expected: The stop aborts it, which unblocks consumers. Truncating to the last stable offset would lose every record
from there on.

1. produce tx A/t-0 1
2. until quiet
      0.1s  a0      transaction of tx is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0@0 from a producer (transactional)
            tx      t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. fault cut a1>a0
4. until isr A/t-0=1
            a1      link to a0 goes down
     30.1s  a-log   t-0 ISR is [a0]

5. commit tx
            tx      commits its transaction on A (producer ID 0, epoch 0)
            a0      transaction of tx is PrepareCommit, was Ongoing (producer ID 0, epoch 1, 1 partition)
            a0      t-0 appends commit marker 1@0 from the transaction coordinator
            a0      transaction of tx is CompleteCommit, was PrepareCommit (producer ID 0, epoch 1, 0 partitions)
            tx      transaction commit succeeds
  | A/t-0  0@0 1:commit@0  leader a0 in epoch 0
  |      a1: 0@0
  | B/t-0  empty  leader b0 in epoch 0

6. elect A/t-0 to=a1 unclean
            a-log   t-0 elects leader a1 in epoch 1 (unclean election)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 1
  | A/t-0  0@0  leader a1 in epoch 1
  |      a0: 0@0 1:commit@0
  | B/t-0  empty  leader b0 in epoch 0

7. fault heal a1>a0
8. until isr A/t-0=2
            a1      link to a0 is restored
     32.1s  a1      t-0 reports divergence to a0: epoch 0 ends at offset 1
            a0      t-0 truncates from offset 2 to 1 (diverging epoch)
            a-log   t-0 ISR is [a0 a1]
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  empty  leader b0 in epoch 0

9. start t in m
10. until state B/t-0=MIRRORING
11. until lag B/t-0=0
12. until epoch B/t-0=e1
     32.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a1 at offset 0 (source leader epoch 1)
     32.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a1 at offset 0 (source leader epoch 1)
     32.4s  b0      t-0 appends 0@0 from the source (transactional)
     42.3s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 1 (2 times)
            b-log   t-0 leader epoch bumped to 1
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0  leader b0 in epoch 1

13. stop t in m
14. until state B/t-0=STOPPED
15. until writable B/t-0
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

16. produce q B/t-0 1
            b0      t-0 appends 3@2 from a producer
            q       t-0 acknowledged at 3 by b0
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0 1:abort@2 2:reset@2 3@2  leader b0 in epoch 2

17. consume r B/t-0 read-committed
18. until read r=1
19. until quiet
            r       t-0 consumes 0-3

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  reversed: 1 transaction committed at the source but aborted by the failover
    A -> B producer 0 epoch 0 from offset 0: 1 record, aborted at offset 1; at the source it is open
  hanging: 1 transaction that no coordinator will end
    A t-0 producer 0 epoch 0 from offset 0, open for 42240ms
