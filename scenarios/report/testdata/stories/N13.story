N13: --protocol first

The mirror's name has dots and ends like a suffix. Its coordinator's disk is full when the start, the pause and the stop's LME are
written, and the first epoch bump is lost. The source's first transaction starts at offset 0 and has two batches.
Expected: Each write is repeated until it is stored, and no step goes on without it. The name survives every suffix.

1. produce x A/t-0 2
      0.1s  a1      transaction of x is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0-1@0 from a producer (transactional)
            x       t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. commit x
3. until lso A/t-0=3
            x       commits its transaction on A (producer ID 0, epoch 0)
            a1      transaction of x is PrepareCommit, was Ongoing (producer ID 0, epoch 1, 1 partition)
            x       transaction commit succeeds
            a0      t-0 appends commit marker 2@0 from the transaction coordinator
  | A/t-0  0-1@0 2:commit@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

4. fault disk-full b2 for 3s
            b2      runs out of disk space

5. start t in us.paused.removed-used
6. until state B/t-0=MIRRORING
7. until lso B/t-0=3
8. until quiet
            a1      transaction of x is CompleteCommit, was PrepareCommit (producer ID 0, epoch 1, 0 partitions)
      0.2s  b-log   t is asked to start mirroring (mirror us.paused.removed-used)
            b0      t-0 cannot store state PREPARING: KAFKA_STORAGE_ERROR (6 times)
      3.1s  b2      has disk space again
      3.7s  b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      3.8s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      3.9s  b0      t-0 appends 0-1@0 from the source (transactional)
            b0      t-0 appends commit marker 2@0 from the source
  | A/t-0  0-1@0 2:commit@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:commit@0  leader b0 in epoch 0

9. fault disk-full b2 for 3s
            b2      runs out of disk space

10. pause t in us.paused.removed-used
11. until state B/t-0=PAUSED
12. until quiet
            b-log   t is asked to pause mirroring (mirror us.paused.removed-used)
            b0      t-0 cannot store state PAUSING: KAFKA_STORAGE_ERROR (6 times)
      6.9s  b2      has disk space again
      7.4s  b2      t-0 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 3
            b2      t-0 state PAUSING -> PAUSED

13. resume t in us.paused.removed-used
14. until state B/t-0=MIRRORING
15. until quiet
            b-log   t is asked to start mirroring (mirror us.paused.removed-used)
            b2      t-0 state PAUSED -> MIRRORING
            b0      t-0 fetches from a0 at offset 3 (source leader epoch 0)

16. fault disk-full b2 for 3s at-point stop.fetcher-removed

17. fault drop b0>b-c0 api=BumpLeaderEpochRequest

18. stop t in us.paused.removed-used
19. until writable B/t-0
20. until quiet
      8.0s  b-log   t is asked to stop mirroring and fail over (mirror us.paused.removed-used)
            b2      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b2      runs out of disk space
     11.0s  b2      has disk space again
     11.5s  b2      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      BumpLeaderEpochRequest to b-c0 is dropped
     13.5s  b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b2      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-1@0 2:commit@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:commit@0 3:reset@1  leader b0 in epoch 1

21. produce q B/t-0 1
            b0      t-0 appends 4@1 from a producer
            q       t-0 acknowledged at 4 by b0
  | A/t-0  0-1@0 2:commit@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:commit@0 3:reset@1 4@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror us.paused.removed-used: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror us.paused.removed-used: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
