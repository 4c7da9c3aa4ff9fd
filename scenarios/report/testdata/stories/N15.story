N15: --protocol first

B has mirrored up to epoch 3 and was promoted. A has lost the records of that epoch, so its log ends in epoch 1.
Expected: A has no epoch above the LME, so it truncates nothing and copies the rest. The prototype would copy the whole log again, so the
failback is left out there.

1. until writable B/t-0
      0.0s  b-log   t is asked to start mirroring (mirror m)
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-0 state UNKNOWN -> PREPARING
            b0      t-0 finishes alignment at offset 7
            b0      t-0 state PREPARING -> MIRRORING
            b0      t-0 state MIRRORING -> STOPPING
            b0      t-0 stores the last mirrored epoch (LME): epoch 3
            b0      t-0 state STOPPING -> STOPPED
            b0      t-0 appends reset marker 7@6 while stopping
            b0      t-0 cannot read its mirror state: COORDINATOR_LOAD_IN_PROGRESS
      0.1s  b0      t-0 reads its mirror state: STOPPED
            b0      t-0 is writable
  | A/t-0  [0-4]@1  leader a0 in epoch 1
  | B/t-0  [0-4]@1 [5-6]@3 7:reset@6  leader b0 in epoch 6

2. start t in A/m
3. until same-log A/t-0 B/t-0
            a-log   t is asked to start mirroring (mirror m)
            a0      t-0 state UNKNOWN -> PREPARING
      0.2s  a0      t-0 looks up the LME at b0: epoch 3
            a0      t-0 has nothing to truncate at offset 5 (alignment to the LME)
            a0      t-0 fetches from b0 at offset 5 (source leader epoch 6)
      0.3s  a0      t-0 stops fetching at offset 5
            a0      t-0 finishes alignment at offset 5
            a0      t-0 state PREPARING -> MIRRORING
            a0      t-0 fetches from b0 at offset 5 (source leader epoch 6)
            a0      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 5 (2 times)
      0.4s  a-log   t-0 leader epoch bumped to 6
            a0      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 5 (source leader epoch 6)
      0.5s  a0      t-0 appends 5-6@3 from the source
            a0      t-0 appends reset marker 7@6 from the source
  | A/t-0  [0-4]@1 [5-6]@3 7:reset@6  leader a0 in epoch 6
  | B/t-0  [0-4]@1 [5-6]@3 7:reset@6  leader b0 in epoch 6

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 5, destination log end 7, source log end 5, LME 3
  alignment A <- B by mirror m: LME 3
  both clusters were writable for 0.0s
  no records lost
