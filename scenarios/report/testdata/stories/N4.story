N4: --protocol first

Partition 1 fails over to B, back to A, and to B again. Each time the old source takes a late write in a new leader epoch.
Expected: Each stop replaces the LME, bumps the epoch and appends a reset marker of its own. Each failback truncates to the newest LME.

1. produce p A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce p A/t-1 2
            a1      t-1 appends 0-1@0 from a producer
            p       t-1 acknowledged at 0-1 by a1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. start t in B/m
4. until same-log A/t-* B/t-*
5. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0@0 from the source
            b1      t-1 appends 0-1@0 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  0-1@0  leader b1 in epoch 0

6. stop t in B/m
7. until writable B/t-*
8. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b1      t-1 stops fetching at offset 2
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      t-1 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0, t-1 leader epoch bumped to 1
            b0      t-0 appends reset marker 1@1 while stopping
            b1      t-1 appends reset marker 2@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-1 state STOPPING -> STOPPED
            b0      t-0 is writable
            b1      t-1 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  0-1@0 2:reset@1  leader b1 in epoch 1

9. produce q B/t-1 1
            b1      t-1 appends 3@1 from a producer
            q       t-1 acknowledged at 3 by b1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

10. elect A/t-1
            a-log   t-1 elects leader a0 in epoch 1
  | A/t-1  0-1@0  leader a0 in epoch 1
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

11. produce p A/t-1 1
      0.5s  a0      t-1 appends 2@1 from a producer
            p       t-1 acknowledged at 2 by a0
  | A/t-1  0-1@0 2@1  leader a0 in epoch 1
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

12. start t in A/m
13. until state A/t-*=MIRRORING
14. until same-log A/t-* B/t-*
15. until quiet
            a-log   t is asked to start mirroring (mirror m)
            a0      t-1 state UNKNOWN -> PREPARING
            a1      t-0 state UNKNOWN -> PREPARING
      0.6s  a0      t-0, t-1 looks up the LME at b1: epoch 0
            a0      t-1 truncates from offset 3 to 2 (alignment to the LME)
            a0      t-1 reports divergence to a1: epoch 0 ends at offset 2
            a1      t-1 truncates from offset 3 to 2 (diverging epoch)
            a0      t-0 has nothing to truncate at offset 1 (alignment to the LME)
            a0      t-1 fetches from b1 at offset 2 (source leader epoch 1)
            a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
      0.7s  a0      t-1 stops fetching at offset 2
            a0      t-1 finishes alignment at offset 2
            a0      t-1 state PREPARING -> MIRRORING
            a0      t-0 stops fetching at offset 1
            a0      t-0 finishes alignment at offset 1
            a1      t-0 state PREPARING -> MIRRORING
            a0      t-1 fetches from b1 at offset 2 (source leader epoch 1)
            a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
            a0      t-1 appends reset marker 2@1 from the source
            a0      t-1 appends 3@1 from the source
            a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 1 (2 times)
      0.8s  a-log   t-0 leader epoch bumped to 1
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 1 (source leader epoch 1)
      0.9s  a0      t-0 appends reset marker 1@1 from the source
  | A/t-0  0@0 1:reset@1  leader a0 in epoch 1
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2:reset@1 3@1  leader a0 in epoch 1
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

16. stop t in A/m
17. until writable A/t-*
18. until quiet
            a-log   t is asked to stop mirroring and fail over (mirror m)
            a0      t-1 state MIRRORING -> STOPPING
            a1      t-0 state MIRRORING -> STOPPING
            a0      t-1 stops fetching at offset 4
            a0      t-1 stores the last mirrored epoch (LME): epoch 1
            a0      t-0 stops fetching at offset 2
            a1      t-0 stores the last mirrored epoch (LME): epoch 1
            a-log   t-0, t-1 leader epoch bumped to 2
            a0      t-1 appends reset marker 4@2 while stopping
            a0      t-0 appends reset marker 2@2 while stopping
            a0      t-1 state STOPPING -> STOPPED
            a0      t-1 is writable
            a1      t-0 state STOPPING -> STOPPED
            a0      t-0 is writable
  | A/t-0  0@0 1:reset@1 2:reset@2  leader a0 in epoch 2
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

19. produce p A/t-1 1
            a0      t-1 appends 5@2 from a producer
            p       t-1 acknowledged at 5 by a0
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1  leader b1 in epoch 1

20. elect B/t-1
21. until quiet
22. until writable B/t-1
            b-log   t-1 elects leader b0 in epoch 2
            b1      t-1 is read-only
            b0      t-1 reads its mirror state: STOPPED
            b0      t-1 state STOPPED is stored again
            b0      t-1 is writable
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1  leader b0 in epoch 2

23. produce q B/t-1 1
      1.0s  b0      t-1 appends 4@2 from a producer
            q       t-1 acknowledged at 4 by b0
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1 4@2  leader b0 in epoch 2

24. start t in B/m
25. until state B/t-*=MIRRORING
26. until same-log A/t-* B/t-*
27. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0, t-1 is read-only
            b0      t-1 state STOPPED -> PREPARING
            b1      t-0 state STOPPED -> PREPARING
      1.1s  b0      t-1 looks up the LME at a1: epoch 1
            b0      t-1 truncates from offset 5 to 4 (alignment to the LME)
            b0      t-1 reports divergence to b1: epoch 1 ends at offset 4
            b1      t-1 truncates from offset 5 to 4 (diverging epoch)
            b0      t-0 looks up the LME at a0: epoch 1
            b0      t-0 has nothing to truncate at offset 2 (alignment to the LME)
            b0      t-1 fetches from a0 at offset 4 (source leader epoch 2)
            b0      t-0 fetches from a0 at offset 2 (source leader epoch 2)
            b0      t-1 stops fetching at offset 4
            b0      t-1 finishes alignment at offset 4
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 stops fetching at offset 2
            b0      t-0 finishes alignment at offset 2
            b1      t-0 state PREPARING -> MIRRORING
      1.2s  b0      t-1 fetches from a0 at offset 4 (source leader epoch 2)
            b0      t-0 fetches from a0 at offset 2 (source leader epoch 2)
            b0      t-1 appends reset marker 4@2 from the source
            b0      t-1 appends 5@2 from the source
            b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 2 (2 times)
      1.3s  b-log   t-0 leader epoch bumped to 2
            b1      t-0 state EPOCH_FENCING -> MIRRORING
            b0      t-0 fetches from a0 at offset 2 (source leader epoch 2)
      1.4s  b0      t-0 appends reset marker 2@2 from the source
  | A/t-0  0@0 1:reset@1 2:reset@2  leader a0 in epoch 2
  | B/t-0  0@0 1:reset@1 2:reset@2  leader b0 in epoch 2
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader b0 in epoch 2

28. stop t in B/m
29. until writable B/t-*
30. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-1 state MIRRORING -> STOPPING
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 stops fetching at offset 6
            b0      t-1 stores the last mirrored epoch (LME): epoch 2
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 2
            b-log   t-0, t-1 leader epoch bumped to 3
            b0      t-1 appends reset marker 6@3 while stopping
            b0      t-0 appends reset marker 3@3 while stopping
            b0      t-1 state STOPPING -> STOPPED
            b0      t-1 is writable
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0@0 1:reset@1 2:reset@2  leader a0 in epoch 2
  | B/t-0  0@0 1:reset@1 2:reset@2 3:reset@3  leader b0 in epoch 3
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3  leader b0 in epoch 3

31. produce q B/t-1 1
            b0      t-1 appends 7@3 from a producer
            q       t-1 acknowledged at 7 by b0
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a0 in epoch 2
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3 7@3  leader b0 in epoch 3

32. elect A/t-1
33. until quiet
34. until writable A/t-1
            a-log   t-1 elects leader a1 in epoch 3
            a0      t-1 is read-only
            a1      t-1 reads its mirror state: STOPPED
            a0      t-1 state STOPPED is stored again
            a1      t-1 is writable
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2  leader a1 in epoch 3
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3 7@3  leader b0 in epoch 3

35. produce p A/t-1 2
      1.5s  a1      t-1 appends 6-7@3 from a producer
            p       t-1 acknowledged at 6-7 by a1
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6-7@3  leader a1 in epoch 3
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3 7@3  leader b0 in epoch 3

36. start t in A/m
37. until state A/t-*=MIRRORING
38. until same-log A/t-* B/t-*
39. until quiet
            a-log   t is asked to start mirroring (mirror m)
            a0      t-0 is read-only
            a1      t-1 is read-only
            a1      t-0 state STOPPED -> PREPARING
            a0      t-1 state STOPPED -> PREPARING
      1.6s  a0      t-0 looks up the LME at b0: epoch 2
            a0      t-0 has nothing to truncate at offset 3 (alignment to the LME)
            a1      t-1 looks up the LME at b1: epoch 2
            a1      t-1 truncates from offset 8 to 6 (alignment to the LME)
            a1      t-1 reports divergence to a0: epoch 2 ends at offset 6
            a0      t-1 truncates from offset 8 to 6 (diverging epoch)
            a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
            a1      t-1 fetches from b0 at offset 6 (source leader epoch 3)
            a0      t-0 stops fetching at offset 3
            a0      t-0 finishes alignment at offset 3
            a1      t-1 stops fetching at offset 6
            a1      t-1 finishes alignment at offset 6
            a1      t-0 state PREPARING -> MIRRORING
            a0      t-1 state PREPARING -> MIRRORING
      1.7s  a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
            a1      t-1 fetches from b0 at offset 6 (source leader epoch 3)
            a1      t-1 appends reset marker 6@3 from the source
            a1      t-1 appends 7@3 from the source
            a1      t-0 state MIRRORING -> EPOCH_FENCING
            a0      t-0 stops fetching at offset 3 (2 times)
      1.8s  a-log   t-0 leader epoch bumped to 3
            a1      t-0 state EPOCH_FENCING -> MIRRORING
            a0      t-0 fetches from b0 at offset 3 (source leader epoch 3)
      1.9s  a0      t-0 appends reset marker 3@3 from the source
  | A/t-0  0@0 1:reset@1 2:reset@2 3:reset@3  leader a0 in epoch 3
  | B/t-0  0@0 1:reset@1 2:reset@2 3:reset@3  leader b0 in epoch 3
  | A/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3 7@3  leader a1 in epoch 3
  | B/t-1  0-1@0 2:reset@1 3@1 4:reset@2 5@2 6:reset@3 7@3  leader b0 in epoch 3

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  failover B -> A by mirror m: mirrored up to offset 2, source log end 2, LME 1
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 2
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  alignment B <- A by mirror m: LME 1
  alignment A <- B by mirror m: LME 2
  both clusters were writable for 0.5s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  failover B -> A by mirror m: mirrored up to offset 4, source log end 4, LME 1
  failover A -> B by mirror m: mirrored up to offset 6, source log end 6, LME 2
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  alignment B <- A by mirror m: LME 1
  alignment A <- B by mirror m: LME 2
  both clusters were writable for 0.5s
  discarded: 4 truncated during alignment and missing from the new source
    A 2@1 key=9 value=4, acknowledged
    A 6@3 key=9 value=6, acknowledged
    A 7@3 key=9 value=7, acknowledged
    B 4@2 key=10 value=2, acknowledged
