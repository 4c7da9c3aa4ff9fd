E1: --protocol first --set epoch-floor=fenced

A's 3 records have leader epoch 7. B is in leader epoch 2 when it starts mirroring.
Expected: The destination bumps its leader epoch before it appends. In EPOCH_FENCING it asks for epoch 17; the
margin of 10 avoids a bump for every source election.

1. elect A/t-0
1. until quiet
      0.1s  a-log   t-0 elects leader a1 in epoch 1
            a-log   t-0 elects leader a0 in epoch 2
            a-log   t-0 elects leader a1 in epoch 3
            a-log   t-0 elects leader a0 in epoch 4
            a-log   t-0 elects leader a1 in epoch 5
            a-log   t-0 elects leader a0 in epoch 6
            a-log   t-0 elects leader a1 in epoch 7
  | A/t-0  empty  leader a1 in epoch 7
  | B/t-0  empty  leader b0 in epoch 0

2. elect B/t-0
2. until quiet
            b-log   t-0 elects leader b1 in epoch 1
            b-log   t-0 elects leader b0 in epoch 2
  | A/t-0  empty  leader a1 in epoch 7
  | B/t-0  empty  leader b0 in epoch 2

3. produce p A/t-0 3
            a1      t-0 appends 0-2@7 from a producer
            p       t-0 acknowledged at 0-2 by a1
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  empty  leader b0 in epoch 2

4. start t in m
5. until state B/t-0=EPOCH_FENCING
6. until leo B/t-0=3
7. until state B/t-0=MIRRORING
8. until lag B/t-0=0
9. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
      0.3s  b0      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a1 at offset 0 (source leader epoch 7)
      0.4s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 0 (2 times)
            b-log   t-0 leader epoch bumped to 17
            b1      t-0 state EPOCH_FENCING -> MIRRORING
      0.5s  b0      t-0 fetches from a1 at offset 0 (source leader epoch 7)
            b0      t-0 appends 0-2@7 from the source
  | A/t-0  0-2@7  leader a1 in epoch 7
  | B/t-0  0-2@7  leader b0 in epoch 17

