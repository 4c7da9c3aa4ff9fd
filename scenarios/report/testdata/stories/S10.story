S10: --protocol first

B is stopped while its controller has been replaced without knowing it. The epoch bump request goes to the old
controller.
Expected: The stop retries until the bump shows in the leader's metadata. The reset marker has the new epoch and
precedes STOPPED.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

6. fault cut b-c0>b-log for 30s at-point stop.position-recorded

8. stop t in m
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            network partition from b-c0 to b-log

9. after 1s produce p A/t-0 1
10. until state B/t-0=STOPPED
      1.4s  a0      t-0 appends 3@0 from a producer
            p       t-0 acknowledged at 3 by a0
      9.1s  b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

11. wait 30s
12. until quiet
            b0      t-0 is writable
     30.4s  network is restored from b-c0 to b-log

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 30.0s
  after: 1 written to the old source after the failover and stored only there
    A 3@0 key=11 value=4, acknowledged
