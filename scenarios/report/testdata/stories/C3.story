C3: --protocol first

B mirrors orders-.* except orders-internal. orders-eu is stopped, then A creates orders-jp and payments.
Expected: New matching topics are started, and stopped ones stay stopped. orders-jp appears at the next sync;
orders-internal and payments never do.

1. produce p A/orders-eu-0 2
2. until state B/orders-eu-0=MIRRORING within 10s
3. until leo B/orders-eu-0=2
      0.1s  a0      orders-eu-0 appends 0-1@0 from a producer
            p       orders-eu-0 acknowledged at 0-1 by a0
      5.0s  b1      mirror m syncs metadata from a1 (controller requests: 1)
            b-log   orders-eu is created with 1 partition
            b-log   orders-eu is asked to start mirroring (mirror m) by topic discovery
            b1      orders-eu-0 state UNKNOWN -> PREPARING
      5.1s  b0      orders-eu-0 looks up the LME at a1: none
            b0      orders-eu-0 fetches from a0 at offset 0 (source leader epoch 0)
      5.2s  b0      orders-eu-0 stops fetching at offset 0
            b0      orders-eu-0 finishes alignment at offset 0
            b1      orders-eu-0 state PREPARING -> MIRRORING
            b0      orders-eu-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      orders-eu-0 appends 0-1@0 from the source
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0  high watermark 0  leader b0 in epoch 0
  |      b1: empty
  | A/orders-internal-0  empty  leader a0 in epoch 0

4. stop orders-eu in m
5. until state B/orders-eu-0=STOPPED
            b-log   orders-eu is asked to stop mirroring and fail over (mirror m)
            b1      orders-eu-0 state MIRRORING -> STOPPING
      5.3s  b0      orders-eu-0 stops fetching at offset 2
            b1      orders-eu-0 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-eu-0 leader epoch bumped to 1
            b0      orders-eu-0 appends reset marker 2@1 while stopping
            b1      orders-eu-0 state STOPPING -> STOPPED
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0 2:reset@1  leader b0 in epoch 1

6. create-topics orders-jp payments on A
            b0      orders-eu-0 is writable
            a-log   payments, orders-jp is created with 1 partition
  | A/payments-0, orders-jp-0  empty  leader a0 in epoch 0

7. produce p A/orders-jp-0 1
8. until state B/orders-jp-0=MIRRORING within 10s
9. until leo B/orders-jp-0=1
            a0      orders-jp-0 appends 0@0 from a producer
            p       orders-jp-0 acknowledged at 0 by a0
     10.0s  b1      mirror m syncs metadata from a0 (controller requests: 1)
            b-log   orders-jp is created with 1 partition
            b-log   orders-jp is asked to start mirroring (mirror m) by topic discovery
            b1      orders-jp-0 state UNKNOWN -> PREPARING
     10.1s  b0      orders-jp-0 looks up the LME at a1: none
            b0      orders-jp-0 fetches from a0 at offset 0 (source leader epoch 0)
     10.2s  b0      orders-jp-0 stops fetching at offset 0
            b0      orders-jp-0 finishes alignment at offset 0
            b1      orders-jp-0 state PREPARING -> MIRRORING
            b0      orders-jp-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      orders-jp-0 appends 0@0 from the source
  | A/orders-jp-0  0@0  leader a0 in epoch 0
  | B/orders-jp-0  0@0  leader b0 in epoch 0

10. after 20s produce q B/orders-eu-0 1
     30.3s  b0      orders-eu-0 appends 3@1 from a producer
            q       orders-eu-0 acknowledged at 3 by b0
  | A/orders-eu-0  0-1@0  leader a0 in epoch 0
  | B/orders-eu-0  0-1@0 2:reset@1 3@1  leader b0 in epoch 1

orders-eu-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 25.0s
  no records lost
orders-jp-0: left behind on A, although the pattern of a stopped mirror covers it
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
