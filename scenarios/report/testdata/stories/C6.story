C6: --protocol first

B has its own topic named orders. The operator starts orders and users in one request.
Expected: The clashing topic is refused with INCONSISTENT_TOPIC_ID. Its data is untouched, and users is started.

1. produce p A/orders-0 3
      0.1s  a0      orders-0 appends 0-2@0 from a producer
            p       orders-0 acknowledged at 0-2 by a0
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | A/users-0  empty  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0

2. produce p A/users-0 3
            a0      users-0 appends 0-2@0 from a producer
            p       users-0 acknowledged at 0-2 by a0
  | A/users-0  0-2@0  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0

3. produce q B/orders-0 1
            b0      orders-0 appends 0@0 from a producer
            q       orders-0 acknowledged at 0 by b0
  | B/orders-0  0@0  leader b0 in epoch 0

4. start orders users in m
5. until state B/users-0=MIRRORING
6. until lag B/users-0=0
      0.2s  b-log   users is asked to start mirroring (mirror m)
            b0      users-0 state UNKNOWN -> PREPARING
            b-admin orders request fails: INCONSISTENT_TOPIC_ID
            b0      users-0 looks up the LME at a1: none
            b0      users-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      users-0 stops fetching at offset 0
            b0      users-0 finishes alignment at offset 0
            b0      users-0 state PREPARING -> MIRRORING
            b0      users-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      users-0 appends 0-2@0 from the source
  | A/users-0  0-2@0  leader a0 in epoch 0
  | B/users-0  0-2@0  leader b0 in epoch 0

7. produce q B/orders-0 1
8. until quiet
            b0      orders-0 appends 1@0 from a producer
            q       orders-0 acknowledged at 1 by b0
  | B/orders-0  0-1@0  leader b0 in epoch 0

