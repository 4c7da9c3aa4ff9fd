S2: --protocol first

B has mirrored 6 records when its leader moves to b1, whose state lookup takes 3 seconds. A takes another record.
Expected: The new leader waits for the state and does not truncate. It resumes fetching at offset 6.

1. produce p A/t-0 6
      0.1s  a0      t-0 appends 0-5@0 from a producer
            p       t-0 acknowledged at 0-5 by a0
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-5@0 from the source
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  0-5@0  leader b0 in epoch 0

6. fault delay b2>b1 by=3s
            network delay of 3s from b2 to b1

7. elect B/t-0 to=b1
            b-log   t-0 elects leader b1 in epoch 1
            b0      t-0 stops fetching at offset 6
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  0-5@0  leader b1 in epoch 1

8. produce p A/t-0 1
            a0      t-0 appends 6@0 from a producer
            p       t-0 acknowledged at 6 by a0
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  0-5@0  leader b1 in epoch 1

9. fault heal b2>b1
10. until lag B/t-0=0
11. until quiet
            network is restored from b2 to b1
      3.4s  b1      t-0 reads its mirror state: MIRRORING
            b2      t-0 state MIRRORING is stored again
            b1      t-0 fetches from a0 at offset 6 (source leader epoch 0)
            b1      t-0 appends 6@0 from the source
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  0-6@0  leader b1 in epoch 1

