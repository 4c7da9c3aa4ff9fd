S7: --protocol first

On B, orders has been promoted and users is paused. The leaders of their __mirror_state partitions move, and A takes
more records.
Expected: Stopped and paused topics stay as they are. There is no second reset marker and no fetch.

1. produce p A/orders-0 3
      0.1s  a0      orders-0 appends 0-2@0 from a producer
            p       orders-0 acknowledged at 0-2 by a0
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0
  | A/users-0  empty  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0

2. produce p A/users-0 3
            a0      users-0 appends 0-2@0 from a producer
            p       users-0 acknowledged at 0-2 by a0
  | A/users-0  0-2@0  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0

3. start orders users in m
4. until lag B/orders-0=0
5. until lag B/users-0=0
6. until quiet
      0.2s  b-log   users, orders is asked to start mirroring (mirror m)
            b0      users-0 state UNKNOWN -> PREPARING
            b1      orders-0 state UNKNOWN -> PREPARING
            b0      users-0, orders-0 looks up the LME at a1: none
            b0      users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      users-0, orders-0 stops fetching at offset 0
            b0      users-0, orders-0 finishes alignment at offset 0
            b0      users-0 state PREPARING -> MIRRORING
            b1      orders-0 state PREPARING -> MIRRORING
            b0      users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      users-0 appends 0-2@0 from the source
            b0      orders-0 appends 0-2@0 from the source
  | A/users-0, orders-0  0-2@0  leader a0 in epoch 0
  | B/users-0, orders-0  0-2@0  leader b0 in epoch 0

7. stop orders in m
            b-log   orders is asked to stop mirroring and fail over (mirror m)
            b1      orders-0 state MIRRORING -> STOPPING

8. pause users in m
9. until state B/orders-0=STOPPED
10. until state B/users-0=PAUSED
11. until quiet
            b0      orders-0 stops fetching at offset 3
            b1      orders-0 stores the last mirrored epoch (LME): epoch 0
            b-log   users is asked to pause mirroring (mirror m)
            b0      users-0 state MIRRORING -> PAUSING
            b0      users-0 stops fetching at offset 3
            b0      users-0 state PAUSING -> PAUSED
            b-log   orders-0 leader epoch bumped to 1
            b0      orders-0 appends reset marker 3@1 while stopping
            b1      orders-0 state STOPPING -> STOPPED
            b0      orders-0 is writable
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0 3:reset@1  leader b0 in epoch 1

12. produce q B/orders-0 1
            b0      orders-0 appends 4@1 from a producer
            q       orders-0 acknowledged at 4 by b0
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

13. elect coordinator B/m B/orders-0
            b-log   __mirror_state-1 elects leader b0 in epoch 1
            b0      orders-0 cannot read its mirror state: COORDINATOR_LOAD_IN_PROGRESS

14. elect coordinator B/m B/users-0
            b-log   __mirror_state-0 elects leader b1 in epoch 1
            b0      users-0 cannot read its mirror state: COORDINATOR_LOAD_IN_PROGRESS

15. produce p A/orders-0 1
            a0      orders-0 appends 3@0 from a producer
            p       orders-0 acknowledged at 3 by a0
  | A/orders-0  0-3@0  leader a0 in epoch 0
  | B/orders-0  0-2@0 3:reset@1 4@1  leader b0 in epoch 1

16. produce p A/users-0 1
            a0      users-0 appends 3@0 from a producer
            p       users-0 acknowledged at 3 by a0
      0.5s  b0      orders-0 reads its mirror state: STOPPED
            b0      users-0 reads its mirror state: PAUSED
            b1      users-0 state PAUSED is stored again
  | A/users-0  0-3@0  leader a0 in epoch 0
  | B/users-0  0-2@0  leader b0 in epoch 0

17. after 1m describe B/users-0 in m
        1m  b-admin users-0 described: desired paused, PAUSED, lag unknown, last mirrored epoch -1

18. describe B/orders-0 in m
19. until quiet
            b-admin orders-0 described: desired stopped, STOPPED, lag unknown, last mirrored epoch 0

orders-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 1m
  after: 1 written to the old source after the failover and stored only there
    A 3@0 key=9 value=7, acknowledged
