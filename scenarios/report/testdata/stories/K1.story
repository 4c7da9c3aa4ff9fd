K1: --protocol aligned

Replays a run of the July 2026 prototype. B is promoted while a transaction is open, and A takes two late writes.
A then fails back and is promoted again.
Expected: B aborts the transaction. A discards its late writes and ends with B's log plus a second reset marker.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0

2. produce tx A/t-0 1
            a0      transaction of tx is Ongoing, was Empty (producer ID 1, epoch 0, 1 partition)
            a0      t-0 appends 3@0 from a producer (transactional)
            tx      t-0 acknowledged at 3 by a0
  | A/t-0  0-3@0  leader a0 in epoch 0

3. start t in B/m
4. until hw B/t-0=4
5. until epoch B/t-0>=10
      0.2s  b-log   t is created with 1 partition
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0 state UNKNOWN -> LOG_ALIGNMENT
            b0      t-0 looks up the LME at a0: none
            b0      t-0 finishes alignment at offset 0
            b0      t-0 state LOG_ALIGNMENT -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 appends 0-2@0 from the source
            b0      t-0 appends 3@0 from the source (transactional)
            b-log   t-0 leader epoch bumped to 10
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0  leader b0 in epoch 10

6. stop t in B/m
7. until writable B/t-0
            b0      t-0 stops fetching at offset 4
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 4
            b0      t-0 stores the last mirrored epoch (LME): epoch 0 offset 4
            b0      t-0 appends abort marker 4@10 while stopping
            b0      t-0 appends reset marker 5@10 while stopping
            b0      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0 4:abort@10 5:reset@10  leader b0 in epoch 10

8. produce p A/t-0 2
            a0      t-0 appends 4-5@0 from a producer
            p       t-0 acknowledged at 4-5 by a0
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  0-3@0 4:abort@10 5:reset@10  leader b0 in epoch 10

9. produce q B/t-0 1
            b0      t-0 appends 6@10 from a producer
            q       t-0 acknowledged at 6 by b0
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  0-3@0 4:abort@10 5:reset@10 6@10  leader b0 in epoch 10

10. start t in A/m
11. until hw A/t-0=7
13. until state A/t-0=MIRRORING
            a-log   t is asked to start mirroring (mirror m)
            a0      t-0 state UNKNOWN -> LOG_ALIGNMENT
      0.4s  a0      t-0 looks up the LME at b0: epoch 0 offset 4
            a0      t-0 truncates from offset 6 to 4 (alignment to the LME)
            a0      t-0 finishes alignment at offset 4
            a0      t-0 state LOG_ALIGNMENT -> MIRRORING
            a0      t-0 fetches from b0 at offset 4 (source leader epoch 10)
            a0      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 4 (2 times)
      0.5s  a-log   t-0 leader epoch bumped to 20
            a0      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 4 (source leader epoch 10)
      0.6s  a0      t-0 appends abort marker 4@10 from the source
            a0      t-0 appends reset marker 5@10 from the source
            a0      t-0 appends 6@10 from the source
  | A/t-0  0-3@0 4:abort@10 5:reset@10 6@10  leader a0 in epoch 20
  | B/t-0  0-3@0 4:abort@10 5:reset@10 6@10  leader b0 in epoch 10

14. stop t in A/m
15. until writable A/t-0
            a-log   t is asked to stop mirroring and fail over (mirror m)
            a0      t-0 state MIRRORING -> STOPPING
            a0      t-0 stops fetching at offset 7
            a0      t-0 stores the last mirrored epoch (LME): epoch 10 offset 7
            a0      t-0 appends reset marker 7@20 while stopping
            a0      t-0 state STOPPING -> STOPPED
            a0      t-0 is writable
  | A/t-0  0-3@0 4:abort@10 5:reset@10 6@10 7:reset@20  leader a0 in epoch 20
  | B/t-0  0-3@0 4:abort@10 5:reset@10 6@10  leader b0 in epoch 10

16. produce r A/t-0 1
            a0      t-0 appends 8@20 from a producer
            r       t-0 acknowledged at 8 by a0
  | A/t-0  0-3@0 4:abort@10 5:reset@10 6@10 7:reset@20 8@20  leader a0 in epoch 20
  | B/t-0  0-3@0 4:abort@10 5:reset@10 6@10  leader b0 in epoch 10

t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 4, source log end 4, LME 0
  failover B -> A by mirror m: mirrored up to offset 7, source log end 7, LME 10
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.1s
  discarded: 2 truncated during alignment and missing from the new source
    A 4@0 key=7 value=4, acknowledged
    A 5@0 key=7 value=5, acknowledged
