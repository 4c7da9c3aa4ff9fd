F12: --protocol first

Leader b0 is cut off from its followers and becomes the only ISR member. Then its log directory fails, and is never repaired. The broker
stays up, and is the first of the eligible leader replicas. The operator tries to elect it again, and then fails over.
Expected: Neither the controller nor the operator can elect the offline replica. The stop finishes on another one, and B acknowledges
writes.

1. produce p A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until hw B/t-0=1
4. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
      0.2s  b0      t-0 looks up the LME at a0: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0@0 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0

5. fault cut b2>b0
            network partition from b2 to b0

6. produce p A/t-0 1
7. until isr B/t-0=2
            a0      t-0 appends 1@0 from a producer
            p       t-0 acknowledged at 1 by a0
            b0      t-0 appends 1@0 from the source
     15.0s  b-log   t-0 ISR is [b0 b1]
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  high watermark 1  leader b0 in epoch 0
  |      b2: 0@0

8. fault cut b1>b0
            network partition from b1 to b0

9. produce p A/t-0 1
10. until isr B/t-0=1
            a0      t-0 appends 2@0 from a producer
            p       t-0 acknowledged at 2 by a0
     15.1s  b0      t-0 appends 2@0 from the source
     29.6s  b-log   t-0 ISR is [b0]; eligible: [b1]
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  high watermark 2  leader b0 in epoch 0
  |      b1: 0-1@0
  |      b2: 0@0

11. fault disk-error b0 B/t-0
            b0      gets disk errors on t-0

12. produce p A/t-0 1
13. until leader B/t-0=b1 within 1m
            b0      t-0 is offline: its log directory has failed
            b0      t-0 stops fetching at offset 3
            a0      t-0 appends 3@0 from a producer
            p       t-0 acknowledged at 3 by a0
            b-log   t-0 elects leader b1 in epoch 1
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b1 in epoch 1
  |      b0: 0-2@0
  |      b2: 0@0

14. fault heal b1
            network is restored from b1 to b0

15. fault heal b2
16. until hw B/t-0=4
            network is restored from b2 to b0
            b1      t-0 reads its mirror state: MIRRORING
            b1      t-0 state MIRRORING is stored again
            b-log   t-0 ISR is [b1 b2]
     29.7s  b1      t-0 fetches from a0 at offset 2 (source leader epoch 0)
            b1      t-0 appends 2-3@0 from the source
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0  leader b1 in epoch 1
  |      b0: 0-2@0

17. elect B/t-0 to=b0 unclean
            b-admin t request fails: ELIGIBLE_LEADERS_NOT_AVAILABLE

18. stop t in m
19. until writable B/t-0 within 1m
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b1      t-0 stops fetching at offset 4
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 2
            b1      t-0 appends reset marker 4@2 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b1      t-0 is writable
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0 4:reset@2  leader b1 in epoch 2
  |      b0: 0-2@0

20. produce q B/t-0 1
            b1      t-0 appends 5@2 from a producer
            q       t-0 acknowledged at 5 by b1
  | A/t-0  0-3@0  leader a0 in epoch 0
  | B/t-0  0-3@0 4:reset@2 5@2  leader b1 in epoch 2
  |      b0: 0-2@0

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 4, source log end 4, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
