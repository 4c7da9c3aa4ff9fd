N9: --protocol first

Two mirrors start two topics of three partitions each. __mirror_state has seven partitions.
Expected: Each partition's states go to the partition that the hash of its mirror, topic id and index selects.

1. start orders in east
2. until state B/orders-*=MIRRORING
3. until quiet
      0.1s  b-log   orders is asked to start mirroring (mirror east)
            b1      orders-0, orders-2 state UNKNOWN -> PREPARING
            b0      orders-1 state UNKNOWN -> PREPARING
      0.2s  b0      orders-0, orders-2 looks up the LME at a0: none
            b1      orders-1 looks up the LME at a0: none
            b0      orders-0, orders-2 fetches from a0 at offset 0 (source leader epoch 0)
            b1      orders-1 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      orders-0, orders-2 stops fetching at offset 0
            b0      orders-0, orders-2 finishes alignment at offset 0
            b1      orders-1 stops fetching at offset 0
            b1      orders-1 finishes alignment at offset 0
            b1      orders-0, orders-2 state PREPARING -> MIRRORING
            b0      orders-1 state PREPARING -> MIRRORING
            b0      orders-0, orders-2 fetches from a0 at offset 0 (source leader epoch 0)
            b1      orders-1 fetches from a0 at offset 0 (source leader epoch 0)
  | A/users-0 … orders-2 (4)  empty  leader a0 in epoch 0
  | B/users-0 … orders-2 (4)  empty  leader b0 in epoch 0
  | A/users-1, orders-1  empty  leader a0 in epoch 0
  | B/users-1, orders-1  empty  leader b1 in epoch 0

4. start users in west
5. until state B/users-*=MIRRORING
6. until quiet
      0.9s  b-log   users is asked to start mirroring (mirror west)
            b0      users-0, users-1 state UNKNOWN -> PREPARING
            b1      users-2 state UNKNOWN -> PREPARING
            b0      users-0, users-2 looks up the LME at a0: none
            b1      users-1 looks up the LME at a0: none
      1.0s  b0      users-0, users-2 fetches from a0 at offset 0 (source leader epoch 0)
            b1      users-1 fetches from a0 at offset 0 (source leader epoch 0)
            b0      users-0, users-2 stops fetching at offset 0
            b0      users-0, users-2 finishes alignment at offset 0
            b0      users-0 state PREPARING -> MIRRORING
            b1      users-1 stops fetching at offset 0
            b1      users-1 finishes alignment at offset 0
            b1      users-2 state PREPARING -> MIRRORING
            b0      users-1 state PREPARING -> MIRRORING
      1.1s  b0      users-0, users-2 fetches from a0 at offset 0 (source leader epoch 0)
            b1      users-1 fetches from a0 at offset 0 (source leader epoch 0)

