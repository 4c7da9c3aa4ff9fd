S14: --protocol first

The operator describes a partition before the start, while the source is unreachable, and while it is mirroring,
paused and stopped.
Expected: An unknown lag is never shown as 0. Each response has the desired state, the actual state, the failure
reason and the attempts.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. fault cut A>B for 15s at-point state.stored

3. start t in m
4. until state B/t-0=PREPARING
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            network partition from cluster A to cluster B

5. after 1s describe B/t-0 in m
6. until state B/t-0=FAILED
      1.2s  b-admin t-0 described: desired mirroring, PREPARING, lag unknown, last mirrored epoch -1
     10.2s  b1      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1

7. describe B/t-0 in m
8. until state B/t-0=MIRRORING
9. until lag B/t-0=0
10. until attempts B/t-0=0
11. until quiet
            b-admin t-0 described: desired mirroring, FAILED (no broker of the source answers), attempts 1, lag unknown, last mirrored epoch -1
     11.2s  b1      t-0 state FAILED -> PREPARING
     15.2s  network is restored from cluster A to cluster B
            b0      t-0 looks up the LME at a0: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
     15.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
     15.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

12. after 2s describe B/t-0 in m
     17.4s  b-admin t-0 described: desired mirroring, MIRRORING, lag 0, last mirrored epoch -1

13. elect B/t-0 to=b1
            b-log   t-0 elects leader b1 in epoch 1
            b0      t-0 stops fetching at offset 3
            b1      t-0 reads its mirror state: MIRRORING
            b1      t-0 state MIRRORING is stored again
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b1 in epoch 1

14. fault cut A>B
            network partition from cluster A to cluster B

15. describe B/t-0 in m
            b-admin t-0 described: desired mirroring, MIRRORING, lag unknown, last mirrored epoch -1

16. fault heal A>B
17. until lag B/t-0=0
18. until quiet
            network is restored from cluster A to cluster B
            b1      t-0 fetches from a0 at offset 3 (source leader epoch 0)

19. pause t in m
20. until state B/t-0=PAUSED
     18.0s  b-log   t is asked to pause mirroring (mirror m)
            b1      t-0 state MIRRORING -> PAUSING
            b1      t-0 stops fetching at offset 3
            b1      t-0 state PAUSING -> PAUSED

21. describe B/t-0 in m
            b-admin t-0 described: desired paused, PAUSED, lag unknown, last mirrored epoch -1

22. stop t in m
26. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state PAUSED -> STOPPING
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 2
            b1      t-0 appends reset marker 3@2 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b1      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@2  leader b1 in epoch 2

27. describe B/t-0 in m
            b-admin t-0 described: desired stopped, STOPPED, lag unknown, last mirrored epoch 0

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
