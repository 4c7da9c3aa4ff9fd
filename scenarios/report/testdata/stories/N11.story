N11: --protocol first

B is paused twice: while its fetcher is looking for A's leader, and while a follower lacks the last records. Then it is stopped while
that follower is behind again.
Expected: Each pause halts the fetcher, and each resume continues from the log end. The stop waits for the follower, or truncates to
the high watermark.

1. produce p A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b0 in epoch 0

2. produce p A/t-1 2
            a1      t-1 appends 0-1@0 from a producer
            p       t-1 acknowledged at 0-1 by a1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  empty  leader b0 in epoch 0

3. start t in m
4. until same-log A/t-* B/t-*
5. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b0      t-0, t-1 state UNKNOWN -> PREPARING
            b0      t-0, t-1 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0, t-1 stops fetching at offset 0
            b0      t-0, t-1 finishes alignment at offset 0
            b0      t-0, t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0, t-1 appends 0@0 from the source
            b0      t-1 appends 1@0 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  0-1@0  leader b0 in epoch 0

6. fault cut B>A for 10s
            network partition from cluster B to cluster A

7. wait 8s

8. pause t in m
9. until state B/t-*=PAUSED
      8.4s  b-log   t is asked to pause mirroring (mirror m)
            b0      t-0, t-1 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 1
            b0      t-1 stops fetching at offset 2
            b0      t-0, t-1 state PAUSING -> PAUSED

10. wait 5s
     10.4s  network is restored from cluster B to cluster A

11. produce p A/t-1 1
     13.4s  a1      t-1 appends 2@0 from a producer
            p       t-1 acknowledged at 2 by a1
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  0-1@0  leader b0 in epoch 0

12. wait 10s

13. resume t in m
14. until hw B/t-1=3
15. until quiet
     23.4s  b-log   t is asked to start mirroring (mirror m)
            b0      t-0, t-1 state PAUSED -> MIRRORING
            b0      t-0 fetches from a0 at offset 1 (source leader epoch 0)
            b0      t-1 fetches from a1 at offset 2 (source leader epoch 0)
            b0      t-1 appends 2@0 from the source
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  0-2@0  leader b0 in epoch 0

16. fault drop b1>b0 api=FetchRequest for 6s

17. wait 1s
     23.9s  b1      FetchRequest to b0 is dropped (2 times)

18. produce p A/t-1 2
19. until leo B/t-1=5
     24.9s  a1      t-1 appends 3-4@0 from a producer
            p       t-1 acknowledged at 3-4 by a1
     25.0s  b0      t-1 appends 3-4@0 from the source
  | A/t-1  0-4@0  leader a1 in epoch 0
  | B/t-1  0-4@0  high watermark 3  leader b0 in epoch 0
  |      b1: 0-2@0

20. pause t in m
21. until state B/t-*=PAUSED
            b-log   t is asked to pause mirroring (mirror m)
            b0      t-0, t-1 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 1
            b0      t-1 stops fetching at offset 5
            b0      t-0, t-1 state PAUSING -> PAUSED

22. resume t in m
23. until state B/t-*=MIRRORING
24. until hw B/t-1=5
25. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0, t-1 state PAUSED -> MIRRORING
     25.1s  b0      t-0 fetches from a0 at offset 1 (source leader epoch 0)
            b0      t-1 fetches from a1 at offset 5 (source leader epoch 0)
     25.9s  b1      FetchRequest to b0 is dropped (4 times)
  | A/t-1  0-4@0  leader a1 in epoch 0
  | B/t-1  0-4@0  leader b0 in epoch 0

26. fault drop b1>b0 api=FetchRequest for 6s

27. wait 1s
     30.4s  b1      FetchRequest to b0 is dropped (2 times)

28. produce p A/t-1 2
29. until leo B/t-1=7
     30.9s  a1      t-1 appends 5-6@0 from a producer
            p       t-1 acknowledged at 5-6 by a1
     31.0s  b0      t-1 appends 5-6@0 from the source
  | A/t-1  0-6@0  leader a1 in epoch 0
  | B/t-1  0-6@0  high watermark 5  leader b0 in epoch 0
  |      b1: 0-4@0

30. stop t in m
31. until writable B/t-*
32. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b0      t-0, t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b0      t-1 stops fetching at offset 7
            b0      t-0, t-1 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0, t-1 leader epoch bumped to 1
            b0      t-0 appends reset marker 1@1 while stopping
            b1      FetchRequest to b0 is dropped (6 times)
            b0      t-1 appends reset marker 7@1 while stopping
     37.0s  b0      t-0, t-1 state STOPPING -> STOPPED
            b0      t-0, t-1 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-6@0  leader a1 in epoch 0
  | B/t-1  0-6@0 7:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 7, source log end 7, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
