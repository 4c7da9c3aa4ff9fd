C8: --protocol first

While B mirrors orders, a user of B tries to delete its records, delete it along with a local topic, and add
partitions.
Expected: They are refused with MIRROR_TOPIC_NOT_STOPPED until the stop. The local topic in the same request is
unaffected by the refusal.

1. produce p A/orders-0 3
      0.1s  a0      orders-0 appends 0-2@0 from a producer
            p       orders-0 acknowledged at 0-2 by a0
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0
  | B/own-0  empty  leader b0 in epoch 0

2. start orders in m
3. until state B/orders-0=MIRRORING
4. until lag B/orders-0=0
5. until quiet
            b-log   orders is asked to start mirroring (mirror m)
      0.2s  b1      orders-0 state UNKNOWN -> PREPARING
            b0      orders-0 looks up the LME at a1: none
            b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      orders-0 stops fetching at offset 0
            b0      orders-0 finishes alignment at offset 0
            b1      orders-0 state PREPARING -> MIRRORING
            b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      orders-0 appends 0-2@0 from the source
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0  leader b0 in epoch 0

6. delete-records B/orders-0 before=2
      0.5s  b-admin orders request fails: MIRROR_TOPIC_NOT_STOPPED

7. create-partitions orders on B partitions=2
            b-admin orders request fails: MIRROR_TOPIC_NOT_STOPPED

8. delete-topics orders own on B
            b-log   own is deleted
            b0      own-0 replica and its log are deleted
            b1      own-0 replica and its log are deleted
            b-admin orders request fails: MIRROR_TOPIC_NOT_STOPPED

9. stop orders in m
10. until state B/orders-0=STOPPED
11. until quiet
            b-log   orders is asked to stop mirroring and fail over (mirror m)
            b1      orders-0 state MIRRORING -> STOPPING
            b0      orders-0 stops fetching at offset 3
            b1      orders-0 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-0 leader epoch bumped to 1
            b0      orders-0 appends reset marker 3@1 while stopping
            b1      orders-0 state STOPPING -> STOPPED
            b0      orders-0 is writable
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0 3:reset@1  leader b0 in epoch 1

12. delete-records B/orders-0 before=2
            b0      orders-0 log start offset moves from 0 to 2
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  2@0 3:reset@1  log start 2  leader b0 in epoch 1
  |      b1: 0-2@0 3:reset@1

13. create-partitions orders on B partitions=2
            b-log   orders is expanded to 2 partitions
  | B/orders-1  empty  leader b1 in epoch 0

14. delete-topics orders on B
            b0      orders-1 state UNKNOWN -> STOPPING
            b-log   orders is deleted
            b0      orders-0 is read-only
            b0      orders-0, orders-1 replica and its log are deleted
            b0      orders-1 state in mirror m is deleted
            b1      orders-0, orders-1 replica and its log are deleted
            b1      orders-0 LME in mirror m is deleted
            b1      orders-0 state in mirror m is deleted
  | A/orders-0  0-2@0  leader a0 in epoch 0

orders-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0, undone
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
