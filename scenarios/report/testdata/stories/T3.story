T3: --protocol first

B mirrors an open transaction at offset 0 and a plain record at 1. A read_committed consumer reads B.
Expected: The consumer sees nothing until the transaction ends. If producer IDs were mapped to negative ones, B
would not track the transaction and would expose its record.

1. produce tx A/t-0 1
      0.1s  a0      transaction of tx is Ongoing, was Empty (producer ID 0, epoch 0, 1 partition)
            a0      t-0 appends 0@0 from a producer (transactional)
            tx      t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. produce p A/t-0 1
3. until quiet
            a0      t-0 appends 1@0 from a producer
            p       t-0 acknowledged at 1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

4. start t in m
5. until state B/t-0=MIRRORING
6. until leo B/t-0=2
7. until hw B/t-0=2
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0@0 from the source (transactional)
            b0      t-0 appends 1@0 from the source
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 0

8. consume r B/t-0 read-committed

9. after 5s describe B/t-0 in m
      5.4s  b-admin t-0 described: desired mirroring, MIRRORING, lag 0, last mirrored epoch -1

