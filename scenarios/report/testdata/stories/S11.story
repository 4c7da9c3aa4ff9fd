S11: --protocol first

During a stop, the coordinator on b2 cannot replicate __mirror_state to b1. After 3 seconds b2 dies and b1 takes
over.
Expected: The coordinator acknowledges only committed writes. The stop waits and stores its LME on b1. With an early
acknowledgement, b1 would know neither STOPPED nor the LME, and the stop would run twice.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in B/m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

6. fault cut b1>b2 at-point stop.fetcher-removed

7. stop t in B/m
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b2      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            network partition from b1 to b2
            b2      t-0 stores the last mirrored epoch (LME): epoch 0

8. after 3s fault crash b2
9. until state B/t-0=STOPPED
10. until position B/t-0=0
11. until quiet
      3.4s  b2      crashes
     11.0s  b-log   b2 is fenced
            b-log   __mirror_state-0 elects leader b1 in epoch 1
            b0      t-0 cannot read its mirror state: COORDINATOR_LOAD_IN_PROGRESS
     11.1s  b0      t-0 reads its mirror state: STOPPING
            b1      t-0 state STOPPING is stored again
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

12. produce q B/t-0 1
            b0      t-0 appends 4@1 from a producer
            q       t-0 acknowledged at 4 by b0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

13. start t in A/m
14. until state A/t-0=MIRRORING
15. until lag A/t-0=0
16. until quiet
     11.2s  a-log   t is asked to start mirroring (mirror m)
            a1      t-0 state UNKNOWN -> PREPARING
            a0      t-0 looks up the LME at b1: epoch 0
            a0      t-0 has nothing to truncate at offset 3 (alignment to the LME)
     13.2s  a0      t-0 fetches from b0 at offset 3 (source leader epoch 1)
     13.3s  a0      t-0 stops fetching at offset 3
            a0      t-0 finishes alignment at offset 3
            a1      t-0 state PREPARING -> MIRRORING
            a0      t-0 fetches from b0 at offset 3 (source leader epoch 1)
     13.4s  a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 3 (2 times)
     15.4s  a-log   t-0 leader epoch bumped to 1
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 3 (source leader epoch 1)
     15.5s  a0      t-0 appends reset marker 3@1 from the source
            a0      t-0 appends 4@1 from the source
  | A/t-0  0-2@0 3:reset@1 4@1  leader a0 in epoch 1
  | B/t-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.0s
  no records lost
