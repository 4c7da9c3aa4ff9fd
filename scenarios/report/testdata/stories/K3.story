K3: --protocol first

Replays a run of the July 2026 prototype. After a failover, A overwrites the keys at offsets 3 and 4 and compacts them
away. Under aligned, as on the brokers, the failback truncates the new values, and A reports lag 0 without either key.
Expected: A copies both compacted records back from B.

1. produce p A/c-0 5
      0.1s  a0      c-0 appends 0-4@0 from a producer
            p       c-0 acknowledged at 0-4 by a0
  | A/c-0  0-4@0  leader a0 in epoch 0

2. start c in B/m
3. until hw B/c-0=5
            b-log   c is created with 1 partition
            b-log   c is asked to start mirroring (mirror m)
            b0      c-0 state UNKNOWN -> PREPARING
      0.2s  b0      c-0 looks up the LME at a0: none
            b0      c-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      c-0 stops fetching at offset 0
            b0      c-0 finishes alignment at offset 0
            b0      c-0 state PREPARING -> MIRRORING
            b0      c-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      c-0 appends 0-4@0 from the source
  | A/c-0  0-4@0  leader a0 in epoch 0
  | B/c-0  0-4@0  leader b0 in epoch 0

4. after 1s stop c in B/m
5. until state B/c-0=STOPPED
      1.3s  b-log   c is asked to stop mirroring and fail over (mirror m)
      1.4s  b0      c-0 state MIRRORING -> STOPPING
            b0      c-0 stops fetching at offset 5
            b0      c-0 stores the last mirrored epoch (LME): epoch 0
            b-log   c-0 leader epoch bumped to 1
            b0      c-0 appends reset marker 5@1 while stopping
            b0      c-0 state STOPPING -> STOPPED
            b0      c-0 is writable
  | A/c-0  0-4@0  leader a0 in epoch 0
  | B/c-0  0-4@0 5:reset@1  leader b0 in epoch 1

6. produce q B/c-0 1
            b0      c-0 appends 6@1 from a producer
            q       c-0 acknowledged at 6 by b0
  | A/c-0  0-4@0  leader a0 in epoch 0
  | B/c-0  0-4@0 5:reset@1 6@1  leader b0 in epoch 1

7. produce p A/c-0 2
            a0      c-0 appends 5-6@0 from a producer
            p       c-0 acknowledged at 5-6 by a0
  | A/c-0  0-6@0  leader a0 in epoch 0
  | B/c-0  0-4@0 5:reset@1 6@1  leader b0 in epoch 1

8. compact A/c-0 keep=0,1,2,5,6
            a0      c-0 compaction removes batch 3
            a0      c-0 compaction removes batch 4
  | A/c-0  0-2@0 5-6@0  leader a0 in epoch 0
  | B/c-0  0-4@0 5:reset@1 6@1  leader b0 in epoch 1

9. start c in A/m
10. until lag A/c-0=0
            a-log   c is asked to start mirroring (mirror m)
            a0      c-0 state UNKNOWN -> PREPARING
            a0      c-0 looks up the LME at b0: epoch 0
            a0      c-0 has nothing to truncate at offset 7 (alignment to the LME)
      1.5s  a0      c-0 fetches from b0 at offset 7 (source leader epoch 1)
            b0      c-0 reports divergence to a0: epoch 0 ends at offset 5
            a0      c-0 truncates from offset 7 to 3 (diverging epoch)
      1.6s  a0      c-0 stops fetching at offset 3
            a0      c-0 finishes alignment at offset 3
            a0      c-0 state PREPARING -> MIRRORING
            a0      c-0 fetches from b0 at offset 3 (source leader epoch 1)
            a0      c-0 appends 3-4@0 from the source
            a0      c-0 state MIRRORING -> EPOCH_FENCING
            a0      c-0 stops fetching at offset 5 (2 times)
      1.7s  a-log   c-0 leader epoch bumped to 1
            a0      c-0 state EPOCH_FENCING -> MIRRORING
            a0      c-0 fetches from b0 at offset 5 (source leader epoch 1)
      1.8s  a0      c-0 appends reset marker 5@1 from the source
            a0      c-0 appends 6@1 from the source
  | A/c-0  0-4@0 5:reset@1 6@1  leader a0 in epoch 1
  | B/c-0  0-4@0 5:reset@1 6@1  leader b0 in epoch 1

c-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 5, source log end 5, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.0s
  discarded: 2 truncated during alignment and missing from the new source
    A 5@0 key=7 value=6, acknowledged
    A 6@0 key=7 value=7, acknowledged
