C5: --protocol first

A adds a partition to orders while B mirrors it, and another after the stop.
Expected: The mirror adds new partitions until the topic is stopped. They are mirrored from offset 0. Users of B
cannot add partitions to a mirrored topic.

1. produce p A/orders-0 3
      0.1s  a0      orders-0 appends 0-2@0 from a producer
            p       orders-0 acknowledged at 0-2 by a0
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0

2. start orders in m
3. until state B/orders-0=MIRRORING
            b-log   orders is asked to start mirroring (mirror m)
      0.2s  b1      orders-0 state UNKNOWN -> PREPARING
            b0      orders-0 looks up the LME at a1: none
            b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      orders-0 stops fetching at offset 0
            b0      orders-0 finishes alignment at offset 0
            b1      orders-0 state PREPARING -> MIRRORING

4. create-partitions orders on A partitions=2
5. until leo A/orders-1=0
            a-log   orders is expanded to 2 partitions
  | A/orders-1  empty  leader a1 in epoch 0

6. produce p A/orders-1 2
7. until state B/orders-1=MIRRORING within 10s
8. until leo B/orders-1=2
            a1      orders-1 appends 0-1@0 from a producer
            p       orders-1 acknowledged at 0-1 by a1
            b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      orders-0 appends 0-2@0 from the source
      5.0s  b-log   orders is expanded to 2 partitions by mirror m
            b0      orders-1 state UNKNOWN -> PREPARING
      5.1s  b1      orders-1 looks up the LME at a1: none
            b1      mirror m syncs metadata from a1 (controller requests: 1)
            b1      orders-1 fetches from a1 at offset 0 (source leader epoch 0)
      5.2s  b1      orders-1 stops fetching at offset 0
            b1      orders-1 finishes alignment at offset 0
            b0      orders-1 state PREPARING -> MIRRORING
            b1      orders-1 fetches from a1 at offset 0 (source leader epoch 0)
            b1      orders-1 appends 0-1@0 from the source
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0  leader b0 in epoch 0
  | A/orders-1  0-1@0  leader a1 in epoch 0
  | B/orders-1  0-1@0  high watermark 0  leader b1 in epoch 0
  |      b0: empty

9. create-partitions orders on B partitions=3
            b-admin orders request fails: MIRROR_TOPIC_NOT_STOPPED
  | A/orders-1  0-1@0  leader a1 in epoch 0
  | B/orders-1  0-1@0  leader b1 in epoch 0

10. stop orders in m
11. until state B/orders-0=STOPPED
12. until state B/orders-1=STOPPED
      5.3s  b-log   orders is asked to stop mirroring and fail over (mirror m)
            b1      orders-0 state MIRRORING -> STOPPING
            b0      orders-1 state MIRRORING -> STOPPING
            b0      orders-0 stops fetching at offset 3
            b1      orders-1 stops fetching at offset 2
            b1      orders-0 stores the last mirrored epoch (LME): epoch 0
            b0      orders-1 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-0, orders-1 leader epoch bumped to 1
            b0      orders-0 appends reset marker 3@1 while stopping
            b1      orders-1 appends reset marker 2@1 while stopping
            b1      orders-0 state STOPPING -> STOPPED
            b0      orders-1 state STOPPING -> STOPPED
            b0      orders-0 is writable
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0 3:reset@1  leader b0 in epoch 1
  | A/orders-1  0-1@0  leader a1 in epoch 0
  | B/orders-1  0-1@0 2:reset@1  leader b1 in epoch 1

13. create-partitions orders on A partitions=3
            b1      orders-1 is writable
            a-log   orders is expanded to 3 partitions
  | A/orders-2  empty  leader a0 in epoch 0

14. after 20s produce p A/orders-2 1
     25.3s  a0      orders-2 appends 0@0 from a producer
            p       orders-2 acknowledged at 0 by a0
  | A/orders-2  0@0  leader a0 in epoch 0

orders-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 20.0s
  no records lost
orders-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 20.0s
  no records lost
orders-2: no failover completed
  after: 1 written to the old source after the failover and stored only there
    A 0@0 key=9 value=6, acknowledged
