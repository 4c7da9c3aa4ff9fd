N8: --protocol first

B mirrors three topics through its include list. The operator stops orders-.* and two more patterns, and later clears the exclude list.
Expected: The pattern moves from include to exclude, and the other entries stay. Only the matching topics stop, and a new one that
matches is not started.

1. produce p A/orders-eu-0 1
      0.1s  a0      orders-eu-0 appends 0@0 from a producer
            p       orders-eu-0 acknowledged at 0 by a0
  | A/orders-eu-0  0@0  leader a0 in epoch 0
  | B/orders-eu-0  empty  leader b0 in epoch 0
  | A/users-0, orders-eu-1, orders-jp-0  empty  leader a0 in epoch 0
  | B/users-0, orders-eu-1, orders-jp-0  empty  leader b0 in epoch 0

2. produce p A/orders-eu-1 1
            a0      orders-eu-1 appends 0@0 from a producer
            p       orders-eu-1 acknowledged at 0 by a0
  | A/orders-eu-1  0@0  leader a0 in epoch 0
  | B/orders-eu-1  empty  leader b0 in epoch 0

3. produce p A/orders-jp-0 1
4. until state B/*=MIRRORING
5. until quiet
            a0      orders-jp-0 appends 0@0 from a producer
            p       orders-jp-0 acknowledged at 0 by a0
      5.0s  b0      mirror m syncs metadata from a0 (controller requests: 1)
            b-log   users, orders-eu, orders-jp is asked to start mirroring (mirror m) by topic discovery
            b0      users-0 … orders-jp-0 (4) state UNKNOWN -> PREPARING
      5.1s  b0      users-0 … orders-jp-0 (4) looks up the LME at a0: none
            b0      users-0 … orders-jp-0 (4) fetches from a0 at offset 0 (source leader epoch 0)
      5.2s  b0      users-0 … orders-jp-0 (4) stops fetching at offset 0
            b0      users-0 … orders-jp-0 (4) finishes alignment at offset 0
            b0      users-0 … orders-jp-0 (4) state PREPARING -> MIRRORING
            b0      users-0 … orders-jp-0 (4) fetches from a0 at offset 0 (source leader epoch 0)
            b0      orders-eu-0, orders-eu-1, orders-jp-0 appends 0@0 from the source
  | A/orders-eu-0, orders-eu-1, orders-jp-0  0@0  leader a0 in epoch 0
  | B/orders-eu-0, orders-eu-1, orders-jp-0  0@0  leader b0 in epoch 0

6. stop in m pattern=orders-.*,tmp-.*,old-.*
7. until writable B/orders-eu-*
8. until writable B/orders-jp-*
      5.7s  b-log   mirror m from A is created or changed
            b-log   orders-eu, orders-jp is asked to stop mirroring and fail over (mirror m)
            b0      orders-eu-0, orders-eu-1, orders-jp-0 state MIRRORING -> STOPPING
            b0      orders-eu-0, orders-eu-1, orders-jp-0 stops fetching at offset 1
            b0      orders-eu-0, orders-eu-1, orders-jp-0 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-eu-0, orders-eu-1, orders-jp-0 leader epoch bumped to 1
            b0      orders-eu-0, orders-eu-1, orders-jp-0 appends reset marker 1@1 while stopping
            b0      orders-eu-0, orders-eu-1, orders-jp-0 state STOPPING -> STOPPED
            b0      orders-eu-0, orders-eu-1, orders-jp-0 is writable
  | A/orders-eu-0, orders-eu-1, orders-jp-0  0@0  leader a0 in epoch 0
  | B/orders-eu-0, orders-eu-1, orders-jp-0  0@0 1:reset@1  leader b0 in epoch 1

9. config m on B exclude=
            b-log   the new mirror.topics.exclude of mirror m allows topic orders-eu
            b-log   the new mirror.topics.exclude of mirror m allows topic orders-jp
            b-log   the new mirror.topics.exclude of mirror m allows topic orders-new
            b-log   the new mirror.topics.exclude of mirror m allows topic users
            b-log   the new mirror.topics.exclude of mirror m allows topic orders-new#2

10. create-topics orders-new on A
      5.8s  a-log   orders-new is created with 1 partition
  | A/orders-new-0  empty  leader a0 in epoch 0

11. wait 20s

orders-eu-0, orders-eu-1, orders-jp-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 20.0s
  no records lost
orders-new-0: left behind on A, although the pattern of a stopped mirror covers it
  no records lost
users-0: left behind on A, although the pattern of a stopped mirror covers it
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
