C1: --protocol first

While B mirrors orders, A changes retention.ms and min.insync.replicas, then deletes retention.ms.
Expected: Dynamic configs reach B within two sync intervals, except excluded ones such as min.insync.replicas. A
config deleted on A stays on B, and one changed on B is overwritten. A paused topic is not synced.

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

4. config orders on A retention.ms=1000
            a-log   orders config retention.ms=1000 is set

5. config orders on A min.insync.replicas=2
            a-log   orders config min.insync.replicas=2 is set

6. config orders on A mirror.name=m
7. until config orders on B retention.ms=1000 within 10s
            a-admin orders request fails: INVALID_CONFIG
            b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      orders-0 appends 0-2@0 from the source
      5.1s  b-log   orders config retention.ms=1000 is set by mirror m
  | A/orders-0  0-2@0  leader a0 in epoch 0
  | B/orders-0  0-2@0  leader b0 in epoch 0

8. config orders on B retention.ms=7
9. until config orders on B retention.ms=1000 within 10s
            b-log   orders config retention.ms=7 is set
            b1      mirror m syncs metadata from a1 (controller requests: 1)
     10.1s  b-log   orders config retention.ms=1000 is set by mirror m

10. config orders on A retention.ms=
            a-log   orders config retention.ms is deleted

11. pause orders in m
12. until state B/orders-0=PAUSED
            b-log   orders is asked to pause mirroring (mirror m)
            b1      orders-0 state MIRRORING -> PAUSING
            b0      orders-0 stops fetching at offset 3
            b1      orders-0 state PAUSING -> PAUSED

13. config orders on A cleanup.policy=compact
            a-log   orders config cleanup.policy=compact is set
            b1      mirror m syncs metadata from a0 (controller requests: 1)

14. after 20s produce p A/orders-0 1
     30.1s  a0      orders-0 appends 3@0 from a producer
            p       orders-0 acknowledged at 3 by a0
  | A/orders-0  0-3@0  leader a0 in epoch 0
  | B/orders-0  0-2@0  leader b0 in epoch 0

15. resume orders in m
16. until config orders on B cleanup.policy=compact within 10s
17. until passes m=12
            b-log   orders is asked to start mirroring (mirror m)
            b1      orders-0 state PAUSED -> MIRRORING
            b0      orders-0 fetches from a0 at offset 3 (source leader epoch 0)
     30.2s  b0      orders-0 appends 3@0 from the source
     35.1s  b-log   orders config cleanup.policy=compact is set by mirror m
            b1      mirror m syncs metadata from a1 (controller requests: 1)
  | A/orders-0  0-3@0  leader a0 in epoch 0
  | B/orders-0  0-3@0  leader b0 in epoch 0

