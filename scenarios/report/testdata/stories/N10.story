N10: --protocol first

A's partition 1 has epochs 0, 1 and 3, and B copies them. A takes late writes in epoch 3 after the failover, so the LME cannot show
where the logs diverge. B's own leader epoch is below A's in partition 1, and above it in partition 0.
Expected: Batches keep their epochs, and the stop bumps above both. The first fetch of the failback truncates inside epoch 3.

1. produce p A/t-0 2
      0.1s  a0      t-0 appends 0-1@0 from a producer
            p       t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce p A/t-1 1
            a1      t-1 appends 0@0 from a producer
            p       t-1 acknowledged at 0 by a1
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. elect A/t-1
            a-log   t-1 elects leader a0 in epoch 1
  | A/t-1  0@0  leader a0 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

4. produce p A/t-1 1
      0.2s  a0      t-1 appends 1@1 from a producer
            p       t-1 acknowledged at 1 by a0
  | A/t-1  0@0 1@1  leader a0 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

5. elect A/t-1
            a-log   t-1 elects leader a1 in epoch 2
  | A/t-1  0@0 1@1  leader a1 in epoch 2
  | B/t-1  empty  leader b1 in epoch 0

6. elect A/t-1
            a-log   t-1 elects leader a0 in epoch 3
            a0      t-1 reports divergence to a1: epoch 1 ends at offset 2
            a1      t-1 has nothing to truncate at offset 2 (diverging epoch)
  | A/t-1  0@0 1@1  leader a0 in epoch 3
  | B/t-1  empty  leader b1 in epoch 0

7. produce p A/t-1 2
            a0      t-1 appends 2-3@3 from a producer
            p       t-1 acknowledged at 2-3 by a0
  | A/t-1  0@0 1@1 2-3@3  leader a0 in epoch 3
  | B/t-1  empty  leader b1 in epoch 0

8. elect B/t-0
            b-log   t-0 elects leader b1 in epoch 1
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b1 in epoch 1

9. elect B/t-0
            b-log   t-0 elects leader b0 in epoch 2
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 2

10. start t in B/m
11. until same-log A/t-* B/t-*
12. until quiet
      0.3s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
      0.4s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a0 at offset 0 (source leader epoch 3)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a0 at offset 0 (source leader epoch 3)
      0.5s  b0      t-0 appends 0@0 from the source
            b0      t-0 reports divergence to b1: epoch 0 ends at offset 1
            b0      t-0 appends 1@0 from the source
            b1      t-1 appends 0@0 from the source
            b0      t-1 state MIRRORING -> EPOCH_FENCING
            b1      t-1 stops fetching at offset 1 (2 times)
            b-log   t-1 leader epoch bumped to 3
            b0      t-1 state EPOCH_FENCING -> MIRRORING
      0.6s  b1      t-1 fetches from a0 at offset 1 (source leader epoch 3)
            b1      t-1 appends 1@1 from the source
            b1      t-1 appends 2-3@3 from the source
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 2
  | A/t-1  0@0 1@1 2-3@3  leader a0 in epoch 3
  | B/t-1  0@0 1@1 2-3@3  leader b1 in epoch 3

13. stop t in B/m
14. until writable B/t-*
15. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 2
            b1      t-1 stops fetching at offset 4
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      t-1 stores the last mirrored epoch (LME): epoch 3
            b-log   t-0 leader epoch bumped to 3
            b0      t-0 appends reset marker 2@3 while stopping
            b-log   t-1 leader epoch bumped to 4
            b1      t-1 appends reset marker 4@4 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-1 state STOPPING -> STOPPED
            b0      t-0 is writable
            b1      t-1 is writable
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0 2:reset@3  leader b0 in epoch 3
  | A/t-1  0@0 1@1 2-3@3  leader a0 in epoch 3
  | B/t-1  0@0 1@1 2-3@3 4:reset@4  leader b1 in epoch 4

16. produce q B/t-1 1
            b1      t-1 appends 5@4 from a producer
            q       t-1 acknowledged at 5 by b1
  | A/t-1  0@0 1@1 2-3@3  leader a0 in epoch 3
  | B/t-1  0@0 1@1 2-3@3 4:reset@4 5@4  leader b1 in epoch 4

17. produce p A/t-1 4 batch=2
            a0      t-1 appends 4-7@3 from a producer
            p       t-1 acknowledged at 4-6 by a0
  | A/t-1  0@0 1@1 2-7@3  leader a0 in epoch 3
  | B/t-1  0@0 1@1 2-3@3 4:reset@4 5@4  leader b1 in epoch 4

18. start t in A/m
19. until state A/t-*=MIRRORING
20. until same-log A/t-* B/t-*
21. until quiet
      0.7s  a-log   t is asked to start mirroring (mirror m)
            a0      t-1 state UNKNOWN -> PREPARING
            a1      t-0 state UNKNOWN -> PREPARING
            a0      t-1 looks up the LME at b1: epoch 3
            a0      t-1 has nothing to truncate at offset 8 (alignment to the LME)
            a0      t-0 looks up the LME at b1: epoch 0
            a0      t-0 has nothing to truncate at offset 2 (alignment to the LME)
      0.8s  a0      t-1 fetches from b1 at offset 8 (source leader epoch 4)
            a0      t-0 fetches from b0 at offset 2 (source leader epoch 3)
            b1      t-1 reports divergence to a0: epoch 3 ends at offset 4
            a0      t-1 truncates from offset 8 to 4 (diverging epoch)
            a0      t-1 reports divergence to a1: epoch 3 ends at offset 4
            a1      t-1 truncates from offset 8 to 4 (diverging epoch)
            a0      t-0 stops fetching at offset 2
            a0      t-0 finishes alignment at offset 2
            a1      t-0 state PREPARING -> MIRRORING
            a0      t-1 stops fetching at offset 4
            a0      t-1 finishes alignment at offset 4
            a0      t-1 state PREPARING -> MIRRORING
            a0      t-0 fetches from b0 at offset 2 (source leader epoch 3)
      0.9s  a0      t-1 fetches from b1 at offset 4 (source leader epoch 4)
            a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 2 (2 times)
            a0      t-1 state MIRRORING -> EPOCH_FENCING
            a0      t-1 stops fetching at offset 4 (2 times)
            a-log   t-0 leader epoch bumped to 3
            a1      t-0 state EPOCH_FENCING -> MIRRORING
      1.0s  a-log   t-1 leader epoch bumped to 4
            a0      t-1 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 2 (source leader epoch 3)
            a0      t-1 fetches from b1 at offset 4 (source leader epoch 4)
            a0      t-0 appends reset marker 2@3 from the source
            a0      t-1 appends reset marker 4@4 from the source
            a0      t-1 appends 5@4 from the source
  | A/t-0  0-1@0 2:reset@3  leader a0 in epoch 3
  | B/t-0  0-1@0 2:reset@3  leader b0 in epoch 3
  | A/t-1  0@0 1@1 2-3@3 4:reset@4 5@4  leader a0 in epoch 4
  | B/t-1  0@0 1@1 2-3@3 4:reset@4 5@4  leader b1 in epoch 4

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.1s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 4, source log end 4, LME 3
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 3
  both clusters were writable for 0.1s
  discarded: 4 truncated during alignment and missing from the new source
    A 4@3 key=9 value=7, acknowledged
    A 5@3 key=9 value=8, acknowledged
    A 6@3 key=9 value=9, acknowledged
    A 7@3 key=9 value=10, acknowledged
