C7-stay: --protocol first --set source-deleted=stay

Like C7, with source-deleted=stay.
Expected: The copy keeps its state and records until the operator stops it. It stays read-only and reports the last
known lag.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until leo B/t-0=3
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

6. delete-topics t on A
            a-log   t is deleted
            a0      t-0 replica and its log are deleted
            a1      t-0 replica and its log are deleted
  | B/t-0  0-2@0  leader b0 in epoch 0

7. after 1m produce q B/t-0 1
        1m  q       t-0 produce fails: READ_ONLY_TOPIC

8. stop t in m
9. until state B/t-0=STOPPED
10. until writable B/t-0
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

11. produce q B/t-0 1
12. until quiet
            b0      t-0 appends 4@1 from a producer
            q       t-0 acknowledged at 4 by b0
  | B/t-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end unknown, LME 0, the source had deleted the topic
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
