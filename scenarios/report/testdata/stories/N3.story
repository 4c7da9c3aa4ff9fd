N3: --protocol first

Three partitions fail over with different LMEs. A then writes three more epochs to partition 1, and one to partition 2. A replica of
partition 1 is slow during the failback.
Expected: Each partition gets its own LME, and truncates at the start of the first epoch above it. The slow ISR member holds its
partition in PREPARING.

1. produce p A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a0 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0
  | A/t-2  empty  leader a0 in epoch 0
  | B/t-2  empty  leader b0 in epoch 0

2. produce p A/t-1 2
            a0      t-1 appends 0-1@0 from a producer
            p       t-1 acknowledged at 0-1 by a0
  | A/t-1  0-1@0  leader a0 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. elect A/t-1 to=a1
            a-log   t-1 elects leader a1 in epoch 1
  | A/t-1  0-1@0  leader a1 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

4. produce p A/t-1 2
      0.2s  a1      t-1 appends 2-3@1 from a producer
            p       t-1 acknowledged at 2-3 by a1
  | A/t-1  0-1@0 2-3@1  leader a1 in epoch 1
  | B/t-1  empty  leader b1 in epoch 0

5. produce p A/t-2 1
            a0      t-2 appends 0@0 from a producer
            p       t-2 acknowledged at 0 by a0
  | A/t-2  0@0  leader a0 in epoch 0
  | B/t-2  empty  leader b0 in epoch 0

6. elect A/t-2 to=a1
            a-log   t-2 elects leader a1 in epoch 1
  | A/t-2  0@0  leader a1 in epoch 1
  | B/t-2  empty  leader b0 in epoch 0

7. elect A/t-2 to=a0
            a-log   t-2 elects leader a0 in epoch 2
            a0      t-2 reports divergence to a1: epoch 0 ends at offset 1
            a1      t-2 has nothing to truncate at offset 1 (diverging epoch)
  | A/t-2  0@0  leader a0 in epoch 2
  | B/t-2  empty  leader b0 in epoch 0

8. produce p A/t-2 2
            a0      t-2 appends 1-2@2 from a producer
            p       t-2 acknowledged at 1-2 by a0
  | A/t-2  0@0 1-2@2  leader a0 in epoch 2
  | B/t-2  empty  leader b0 in epoch 0

9. start t in B/m
10. until hw B/t-0=1
11. until hw B/t-1=4
12. until hw B/t-2=3
13. until quiet
      0.3s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0, t-2 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0, t-2 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
      0.4s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 1)
            b0      t-2 fetches from a0 at offset 0 (source leader epoch 2)
            b0      t-0, t-2 stops fetching at offset 0
            b0      t-0, t-2 finishes alignment at offset 0
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b1      t-0, t-2 state PREPARING -> MIRRORING
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 1)
            b0      t-2 fetches from a0 at offset 0 (source leader epoch 2)
      0.5s  b0      t-0, t-2 appends 0@0 from the source
            b1      t-1 appends 0-1@0 from the source
            b0      t-1 state MIRRORING -> EPOCH_FENCING
            b1      t-2 state MIRRORING -> EPOCH_FENCING
            b1      t-1 stops fetching at offset 2 (2 times)
            b0      t-2 stops fetching at offset 1 (2 times)
            b-log   t-1 leader epoch bumped to 1
            b0      t-1 state EPOCH_FENCING -> MIRRORING
            b-log   t-2 leader epoch bumped to 2
            b1      t-2 state EPOCH_FENCING -> MIRRORING
      0.6s  b1      t-1 fetches from a1 at offset 2 (source leader epoch 1)
            b0      t-2 fetches from a0 at offset 1 (source leader epoch 2)
            b1      t-1 appends 2-3@1 from the source
            b0      t-2 appends 1-2@2 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0
  | A/t-1  0-1@0 2-3@1  leader a1 in epoch 1
  | B/t-1  0-1@0 2-3@1  leader b1 in epoch 1
  | A/t-2  0@0 1-2@2  leader a0 in epoch 2
  | B/t-2  0@0 1-2@2  leader b0 in epoch 2

14. stop t in B/m
15. until writable B/t-*
16. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0, t-2 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b1      t-1 stops fetching at offset 4
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      t-1 stores the last mirrored epoch (LME): epoch 1
            b0      t-2 stops fetching at offset 3
            b1      t-2 stores the last mirrored epoch (LME): epoch 2
            b-log   t-1 leader epoch bumped to 2
            b1      t-1 appends reset marker 4@2 while stopping
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 1@1 while stopping
            b-log   t-2 leader epoch bumped to 3
            b0      t-1 state STOPPING -> STOPPED
            b0      t-2 appends reset marker 3@3 while stopping
            b1      t-0, t-2 state STOPPING -> STOPPED
            b1      t-1 is writable
            b0      t-0, t-2 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2-3@1  leader a1 in epoch 1
  | B/t-1  0-1@0 2-3@1 4:reset@2  leader b1 in epoch 2
  | A/t-2  0@0 1-2@2  leader a0 in epoch 2
  | B/t-2  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

17. produce q B/t-1 3
            b1      t-1 appends 5-7@2 from a producer
            q       t-1 acknowledged at 5-7 by b1
  | A/t-1  0-1@0 2-3@1  leader a1 in epoch 1
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

18. elect A/t-1 to=a0
            a-log   t-1 elects leader a0 in epoch 2
  | A/t-1  0-1@0 2-3@1  leader a0 in epoch 2
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

19. produce p A/t-1 1
      0.7s  a0      t-1 appends 4@2 from a producer
            p       t-1 acknowledged at 4 by a0
  | A/t-1  0-1@0 2-3@1 4@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

20. elect A/t-1 to=a1
            a-log   t-1 elects leader a1 in epoch 3
  | A/t-1  0-1@0 2-3@1 4@2  leader a1 in epoch 3
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

21. produce p A/t-1 1
      0.8s  a1      t-1 appends 5@3 from a producer
            p       t-1 acknowledged at 5 by a1
  | A/t-1  0-1@0 2-3@1 4@2 5@3  leader a1 in epoch 3
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

22. elect A/t-1 to=a0
            a-log   t-1 elects leader a0 in epoch 4
  | A/t-1  0-1@0 2-3@1 4@2 5@3  leader a0 in epoch 4
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

23. produce p A/t-1 2
      0.9s  a0      t-1 appends 6-7@4 from a producer
            p       t-1 acknowledged at 6-7 by a0
  | A/t-1  0-1@0 2-3@1 4@2 5@3 6-7@4  leader a0 in epoch 4
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2

24. elect A/t-2 to=a1
      1.0s  a-log   t-2 elects leader a1 in epoch 3
  | A/t-2  0@0 1-2@2  leader a1 in epoch 3
  | B/t-2  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

25. produce p A/t-2 1
26. until quiet
      1.1s  a1      t-2 appends 3@3 from a producer
            p       t-2 acknowledged at 3 by a1
  | A/t-2  0@0 1-2@2 3@3  leader a1 in epoch 3
  | B/t-2  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

27. fault delay a0>a2 by=1s
            network delay of 1s from a0 to a2

28. start t in A/m
29. until state A/t-2=MIRRORING
            a-log   t is asked to start mirroring (mirror m)
            a0      t-0, t-1, t-2 state UNKNOWN -> PREPARING
            a0      t-0 looks up the LME at b1: epoch 0
            a0      t-0 has nothing to truncate at offset 1 (alignment to the LME)
            a0      t-1 looks up the LME at b1: epoch 1
            a0      t-1 truncates from offset 8 to 4 (alignment to the LME)
            a0      t-1 reports divergence to a1: epoch 1 ends at offset 4
            a0      t-1 reports divergence to a2: epoch 1 ends at offset 4
            a1      t-1 truncates from offset 8 to 4 (diverging epoch)
            a1      t-2 looks up the LME at b1: epoch 2
            a1      t-2 truncates from offset 4 to 3 (alignment to the LME)
            a1      t-2 reports divergence to a0: epoch 2 ends at offset 3
            a1      t-2 reports divergence to a2: epoch 2 ends at offset 3
            a0      t-2 truncates from offset 4 to 3 (diverging epoch)
            a2      t-2 truncates from offset 4 to 3 (diverging epoch)
      1.2s  a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
            a0      t-1 fetches from b1 at offset 4 (source leader epoch 2)
            a1      t-2 fetches from b0 at offset 3 (source leader epoch 3)
            a0      t-0 stops fetching at offset 1
            a0      t-0 finishes alignment at offset 1
            a0      t-0 state PREPARING -> MIRRORING
            a0      t-1 stops fetching at offset 4
            a1      t-2 stops fetching at offset 3
            a1      t-2 finishes alignment at offset 3
            a0      t-2 state PREPARING -> MIRRORING
  | A/t-1  0-1@0 2-3@1  leader a0 in epoch 4
  |      a2: 0-1@0 2-3@1 4@2 5@3 6-7@4
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2
  | A/t-2  0@0 1-2@2  leader a1 in epoch 3
  | B/t-2  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

30. fault heal a0>a2
31. until state A/t-*=MIRRORING
32. until same-log A/t-* B/t-*
33. until quiet
            network is restored from a0 to a2
      1.3s  a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
            a1      t-2 fetches from b0 at offset 3 (source leader epoch 3)
            a0      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 1 (2 times)
            a1      t-2 appends reset marker 3@3 from the source
            a-log   t-0 leader epoch bumped to 1
            a0      t-0 state EPOCH_FENCING -> MIRRORING
      1.4s  a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
            a0      t-0 appends reset marker 1@1 from the source
      2.1s  a2      t-1 truncates from offset 8 to 4 (diverging epoch)
            a0      t-1 finishes alignment at offset 4
            a0      t-1 state PREPARING -> MIRRORING
      2.2s  a0      t-1 fetches from b1 at offset 4 (source leader epoch 2)
            a0      t-1 appends reset marker 4@2 from the source
            a0      t-1 appends 5-7@2 from the source
  | A/t-0  0@0 1:reset@1  leader a0 in epoch 1
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader a0 in epoch 4
  | B/t-1  0-1@0 2-3@1 4:reset@2 5-7@2  leader b1 in epoch 2
  | A/t-2  0@0 1-2@2 3:reset@3  leader a1 in epoch 3
  | B/t-2  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 0.5s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 4, source log end 4, LME 1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 1
  both clusters were writable for 0.5s
  discarded: 4 truncated during alignment and missing from the new source
    A 4@2 key=10 value=9, acknowledged
    A 5@3 key=10 value=10, acknowledged
    A 6@4 key=10 value=11, acknowledged
    A 7@4 key=10 value=12, acknowledged
t-2: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 2
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 2
  both clusters were writable for 0.5s
  discarded: 1 truncated during alignment and missing from the new source
    A 3@3 key=10 value=13, acknowledged
