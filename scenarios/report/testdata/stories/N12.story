N12: --protocol first

Four partitions are spread over three brokers, so each broker lacks some. Leaders change in MIRRORING, PAUSED and STOPPED, and the
stopped topic is mirrored again.
Expected: Every leader detects each suffix, and a new leader continues from the stored state. The second stop records a higher LME.

1. produce p A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0
  | A/t-2  empty  leader a0 in epoch 0
  | B/t-2  empty  leader b2 in epoch 0
  | A/t-3  empty  leader a1 in epoch 0
  | B/t-3  empty  leader b0 in epoch 0

2. produce p A/t-1 1
            a1      t-1 appends 0@0 from a producer
            p       t-1 acknowledged at 0 by a1
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. produce p A/t-2 2
            a0      t-2 appends 0-1@0 from a producer
            p       t-2 acknowledged at 0-1 by a0
  | A/t-2  0-1@0  leader a0 in epoch 0
  | B/t-2  empty  leader b2 in epoch 0

4. produce p A/t-3 1
            a1      t-3 appends 0@0 from a producer
            p       t-3 acknowledged at 0 by a1
  | A/t-3  0@0  leader a1 in epoch 0
  | B/t-3  empty  leader b0 in epoch 0

5. start t in m
6. until same-log A/t-* B/t-*
7. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b0      t-1, t-3 state UNKNOWN -> PREPARING
            b1      t-0, t-2 state UNKNOWN -> PREPARING
            b0      t-0, t-3 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
            b2      t-2 looks up the LME at a1: none
            b0      t-3 fetches from a1 at offset 0 (source leader epoch 0)
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
            b2      t-2 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0, t-3 stops fetching at offset 0
            b0      t-0, t-3 finishes alignment at offset 0
            b0      t-3 state PREPARING -> MIRRORING
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b2      t-2 stops fetching at offset 0
            b2      t-2 finishes alignment at offset 0
            b0      t-1 state PREPARING -> MIRRORING
            b1      t-2 state PREPARING -> MIRRORING
            b0      t-3 fetches from a1 at offset 0 (source leader epoch 0)
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
            b2      t-2 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0, t-3 appends 0@0 from the source
            b1      t-1 appends 0@0 from the source
            b2      t-2 appends 0-1@0 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  0@0  leader b1 in epoch 0
  | A/t-2  0-1@0  leader a0 in epoch 0
  | B/t-2  0-1@0  leader b2 in epoch 0
  | A/t-3  0@0  leader a1 in epoch 0
  | B/t-3  0@0  leader b0 in epoch 0

8. elect B/t-1
9. until quiet
            b-log   t-1 elects leader b2 in epoch 1
            b1      t-1 stops fetching at offset 1
            b2      t-1 reads its mirror state: MIRRORING
            b0      t-1 state MIRRORING is stored again
            b2      t-1 fetches from a1 at offset 1 (source leader epoch 0)
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  0@0  leader b2 in epoch 1

10. pause t in m
11. until state B/t-*=PAUSED
      1.0s  b-log   t is asked to pause mirroring (mirror m)
            b0      t-1, t-3 state MIRRORING -> PAUSING
            b1      t-0, t-2 state MIRRORING -> PAUSING
            b0      t-0, t-3 stops fetching at offset 1
            b0      t-3 state PAUSING -> PAUSED
            b1      t-0 state PAUSING -> PAUSED
            b2      t-1 stops fetching at offset 1
            b2      t-2 stops fetching at offset 2
            b0      t-1 state PAUSING -> PAUSED
            b1      t-2 state PAUSING -> PAUSED

12. elect B/t-2
13. until quiet
            b-log   t-2 elects leader b0 in epoch 1
            b0      t-2 reads its mirror state: PAUSED
  | A/t-2  0-1@0  leader a0 in epoch 0
  | B/t-2  0-1@0  leader b0 in epoch 1

14. produce p A/t-2 1
            b1      t-2 state PAUSED is stored again
            a0      t-2 appends 2@0 from a producer
            p       t-2 acknowledged at 2 by a0
  | A/t-2  0-2@0  leader a0 in epoch 0
  | B/t-2  0-1@0  leader b0 in epoch 1

15. wait 1s

16. resume t in m
17. until same-log A/t-* B/t-*
18. until quiet
      2.0s  b-log   t is asked to start mirroring (mirror m)
            b0      t-1, t-3 state PAUSED -> MIRRORING
            b1      t-0, t-2 state PAUSED -> MIRRORING
            b0      t-3 fetches from a1 at offset 1 (source leader epoch 0)
            b0      t-0 fetches from a0 at offset 1 (source leader epoch 0)
            b2      t-1 fetches from a1 at offset 1 (source leader epoch 0)
            b0      t-2 fetches from a0 at offset 2 (source leader epoch 0)
      2.1s  b0      t-2 appends 2@0 from the source
  | A/t-2  0-2@0  leader a0 in epoch 0
  | B/t-2  0-2@0  leader b0 in epoch 1

19. stop t in m
20. until writable B/t-*
21. until quiet
      2.6s  b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-1, t-3 state MIRRORING -> STOPPING
            b1      t-0, t-2 state MIRRORING -> STOPPING
            b0      t-0, t-3 stops fetching at offset 1
            b0      t-3 stores the last mirrored epoch (LME): epoch 0
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b2      t-1 stops fetching at offset 1
            b0      t-2 stops fetching at offset 3
            b0      t-1 stores the last mirrored epoch (LME): epoch 0
            b1      t-2 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0, t-3 leader epoch bumped to 1
            b0      t-0, t-3 appends reset marker 1@1 while stopping
            b0      t-3 state STOPPING -> STOPPED
            b-log   t-1, t-2 leader epoch bumped to 2
            b0      t-3 is writable
            b2      t-1 appends reset marker 1@2 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-2 appends reset marker 3@2 while stopping
            b0      t-1 state STOPPING -> STOPPED
            b0      t-0 is writable
            b1      t-2 state STOPPING -> STOPPED
            b2      t-1 is writable
            b0      t-2 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  0@0 1:reset@2  leader b2 in epoch 2
  | A/t-2  0-2@0  leader a0 in epoch 0
  | B/t-2  0-2@0 3:reset@2  leader b0 in epoch 2
  | A/t-3  0@0  leader a1 in epoch 0
  | B/t-3  0@0 1:reset@1  leader b0 in epoch 1

22. elect B/t-3
23. until writable B/t-*
            b-log   t-3 elects leader b1 in epoch 2
            b0      t-3 is read-only
            b1      t-3 reads its mirror state: STOPPED
            b0      t-3 state STOPPED is stored again
            b1      t-3 is writable
  | A/t-3  0@0  leader a1 in epoch 0
  | B/t-3  0@0 1:reset@1  leader b1 in epoch 2

24. elect A/t-3
            a-log   t-3 elects leader a0 in epoch 1
  | A/t-3  0@0  leader a0 in epoch 1
  | B/t-3  0@0 1:reset@1  leader b1 in epoch 2

25. produce p A/t-3 1
      2.7s  a0      t-3 appends 1@1 from a producer
            p       t-3 acknowledged at 1 by a0
  | A/t-3  0@0 1@1  leader a0 in epoch 1
  | B/t-3  0@0 1:reset@1  leader b1 in epoch 2

26. start t in m
27. until state B/t-*=MIRRORING
28. until same-log A/t-* B/t-*
29. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0, t-2 is read-only
            b1      t-3 is read-only
            b2      t-1 is read-only
            b1      t-0, t-2 state STOPPED -> PREPARING
            b0      t-1, t-3 state STOPPED -> PREPARING
      2.8s  b0      t-0 looks up the LME at a1: none
            b0      t-0 truncates from offset 2 to 1 (alignment to the LME)
            b0      t-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      t-3 looks up the LME at a1: none
            b1      t-3 truncates from offset 2 to 1 (alignment to the LME)
            b1      t-3 reports divergence to b0: epoch 0 ends at offset 1
            b1      t-0 truncates from offset 2 to 1 (diverging epoch)
            b0      t-3 truncates from offset 2 to 1 (diverging epoch)
            b0      t-2 looks up the LME at a0: none
            b0      t-2 truncates from offset 4 to 3 (alignment to the LME)
            b0      t-2 reports divergence to b2: epoch 0 ends at offset 3
            b2      t-1 looks up the LME at a1: none
            b2      t-1 truncates from offset 2 to 1 (alignment to the LME)
            b2      t-1 reports divergence to b1: epoch 0 ends at offset 1
            b2      t-2 truncates from offset 4 to 3 (diverging epoch)
            b1      t-1 truncates from offset 2 to 1 (diverging epoch)
            b0      t-0 fetches from a0 at offset 1 (source leader epoch 0)
            b1      t-3 fetches from a0 at offset 1 (source leader epoch 1)
            b0      t-2 fetches from a0 at offset 3 (source leader epoch 0)
            b2      t-1 fetches from a1 at offset 1 (source leader epoch 0)
            b0      t-0 stops fetching at offset 1
            b0      t-0 finishes alignment at offset 1
            b1      t-3 stops fetching at offset 1
            b1      t-3 finishes alignment at offset 1
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-3 state PREPARING -> MIRRORING
            b0      t-2 stops fetching at offset 3
            b0      t-2 finishes alignment at offset 3
            b2      t-1 stops fetching at offset 1
            b2      t-1 finishes alignment at offset 1
            b1      t-2 state PREPARING -> MIRRORING
            b0      t-1 state PREPARING -> MIRRORING
      2.9s  b0      t-0 fetches from a0 at offset 1 (source leader epoch 0)
            b1      t-3 fetches from a0 at offset 1 (source leader epoch 1)
            b0      t-2 fetches from a0 at offset 3 (source leader epoch 0)
            b2      t-1 fetches from a1 at offset 1 (source leader epoch 0)
            b1      t-3 appends 1@1 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 1
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  0@0  leader b2 in epoch 2
  | A/t-2  0-2@0  leader a0 in epoch 0
  | B/t-2  0-2@0  leader b0 in epoch 2
  | A/t-3  0@0 1@1  leader a0 in epoch 1
  | B/t-3  0@0 1@1  leader b1 in epoch 2

30. stop t in m
31. until writable B/t-*
32. until quiet
      3.4s  b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0, t-2 state MIRRORING -> STOPPING
            b0      t-1, t-3 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b1      t-3 stops fetching at offset 2
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      t-3 stores the last mirrored epoch (LME): epoch 1
            b0      t-2 stops fetching at offset 3
            b2      t-1 stops fetching at offset 1
            b1      t-2 stores the last mirrored epoch (LME): epoch 0
            b0      t-1 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 2
            b0      t-0 appends reset marker 1@2 while stopping
            b-log   t-1, t-2, t-3 leader epoch bumped to 3
            b1      t-3 appends reset marker 2@3 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-2 appends reset marker 3@3 while stopping
            b0      t-3 state STOPPING -> STOPPED
            b2      t-1 appends reset marker 1@3 while stopping
            b0      t-0 is writable
            b1      t-2 state STOPPING -> STOPPED
            b1      t-3 is writable
            b0      t-1 state STOPPING -> STOPPED
            b0      t-2 is writable
            b2      t-1 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@2  leader b0 in epoch 2
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  0@0 1:reset@3  leader b2 in epoch 3
  | A/t-2  0-2@0  leader a0 in epoch 0
  | B/t-2  0-2@0 3:reset@3  leader b0 in epoch 3
  | A/t-3  0@0 1@1  leader a0 in epoch 1
  | B/t-3  0@0 1@1 2:reset@3  leader b1 in epoch 3

t-0, t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0, undone
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: LME 0
  both clusters were writable for 0.2s
  no records lost
t-2: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0, undone
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: LME 0
  both clusters were writable for 0.2s
  no records lost
t-3: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0, undone
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: LME 0
  both clusters were writable for 0.2s
  no records lost
