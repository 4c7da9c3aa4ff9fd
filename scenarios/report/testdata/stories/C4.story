C4: --protocol first

B mirrors orders-.*. The operator stops the pattern orders-e.*, which matches orders-eu, and later orders-.* itself.
Expected: Matching topics are stopped and never rediscovered. The pattern is removed from include and added to
exclude.

1. produce p A/orders-eu-0 2
      0.1s  a0      orders-eu-0 appends 0-1@0 from a producer
            p       orders-eu-0 acknowledged at 0-1 by a0
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | A/orders-jp-0  empty  leader a0 in epoch 0
  | A/users-0  empty  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0

2. start users in m
3. until state B/orders-eu-0=MIRRORING
4. until state B/orders-jp-0=MIRRORING
5. until leo B/orders-eu-0=2
            b-log   users is asked to start mirroring (mirror m)
      0.2s  b1      users-0, orders-eu-0 state UNKNOWN -> PREPARING
            b0      users-0 looks up the LME at a1: none
            b0      users-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      users-0 stops fetching at offset 0
            b0      users-0 finishes alignment at offset 0
            b1      users-0 state PREPARING -> MIRRORING
            b0      users-0 fetches from a0 at offset 0 (source leader epoch 0)
      5.0s  b-log   orders-eu, orders-jp is created with 1 partition
            b-log   orders-eu, orders-jp is asked to start mirroring (mirror m) by topic discovery
            b0      orders-jp-0 state UNKNOWN -> PREPARING
      5.1s  b0      orders-eu-0, orders-jp-0 looks up the LME at a1: none
            b1      mirror m syncs metadata from a1 (controller requests: 1)
            b0      orders-eu-0, orders-jp-0 fetches from a0 at offset 0 (source leader epoch 0)
      5.2s  b0      orders-eu-0, orders-jp-0 stops fetching at offset 0
            b0      orders-eu-0, orders-jp-0 finishes alignment at offset 0
            b0      orders-jp-0 state PREPARING -> MIRRORING
            b1      orders-eu-0 state PREPARING -> MIRRORING
            b0      orders-eu-0, orders-jp-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      orders-eu-0 appends 0-1@0 from the source
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0  high watermark 0  leader b0 in epoch 0
  |      b1: empty
  | A/orders-jp-0  empty  leader a0 in epoch 0
  | B/orders-jp-0  empty  leader b0 in epoch 0

6. stop in m pattern=orders-e.*
8. until state B/orders-eu-0=STOPPED
            b-log   mirror m from A is created or changed
            b-log   orders-eu is asked to stop mirroring and fail over (mirror m)
            b1      orders-eu-0 state MIRRORING -> STOPPING
      5.3s  b0      orders-eu-0 stops fetching at offset 2
            b1      orders-eu-0 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-eu-0 leader epoch bumped to 1
            b0      orders-eu-0 appends reset marker 2@1 while stopping
            b1      orders-eu-0 state STOPPING -> STOPPED
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0 2:reset@1  leader b0 in epoch 1

9. stop in m pattern=orders-.*
11. until state B/orders-jp-0=STOPPED
12. until quiet
            b0      orders-eu-0 is writable
            b-log   mirror m from A is created or changed
            b-log   orders-jp is asked to stop mirroring and fail over (mirror m)
            b0      orders-jp-0 state MIRRORING -> STOPPING
            b0      orders-jp-0 stops fetching at offset 0
            b0      orders-jp-0 stores the last mirrored epoch (LME): none
            b-log   orders-jp-0 leader epoch bumped to 1
            b0      orders-jp-0 appends reset marker 0@1 while stopping
            b0      orders-jp-0 state STOPPING -> STOPPED
            b0      orders-jp-0 is writable
  | A/orders-jp-0  empty  leader a0 in epoch 0
  | B/orders-jp-0  0:reset@1  leader b0 in epoch 1

13. after 20s produce q B/orders-eu-0 1
     25.3s  b0      orders-eu-0 appends 3@1 from a producer
            q       orders-eu-0 acknowledged at 3 by b0
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0 2:reset@1 3@1  leader b0 in epoch 1

14. produce q B/orders-jp-0 1
            b0      orders-jp-0 appends 1@1 from a producer
            q       orders-jp-0 acknowledged at 1 by b0
  | A/orders-jp-0  empty  leader a0 in epoch 0
  | B/orders-jp-0  0:reset@1 1@1  leader b0 in epoch 1

orders-eu-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 20.0s
  no records lost
orders-jp-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 20.0s
  no records lost
