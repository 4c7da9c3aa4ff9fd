S8: --protocol first

The link between the clusters fails three times, each for less than a second.
Expected: Short outages cause no failure and no duplicates. Both partitions stay in MIRRORING.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce p A/t-1 3
            a1      t-1 appends 0-2@0 from a producer
            p       t-1 acknowledged at 0-2 by a1
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. start t in m
4. until lag B/t-0=0
5. until lag B/t-1=0
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-1 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
            b1      t-1 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  0-2@0  leader b1 in epoch 0

6. fault cut A>B for 200ms
6. after 100ms produce p A/t-0 1
6. produce p A/t-1 1
6. after 300ms fault heal A>B
7. until leo B/t-0=6
8. until leo B/t-1=6
9. until quiet
10. until attempts B/t-0=0 within 5s
11. until attempts B/t-1=0 within 5s
            network partition from cluster A to cluster B
      0.5s  a0      t-0 appends 3-5@0 from a producer
            p       t-0 acknowledged at 3-5 by a0
            a1      t-1 appends 3-5@0 from a producer
            p       t-1 acknowledged at 3-5 by a1
      0.6s  network is restored from cluster A to cluster B
      0.8s  network partition from cluster A to cluster B
      1.0s  network is restored from cluster A to cluster B
      1.2s  network partition from cluster A to cluster B
      1.4s  network is restored from cluster A to cluster B
      2.4s  b0      t-0 fetches from a0 at offset 3 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 3 (source leader epoch 0)
            b0      t-0 appends 3-5@0 from the source
            b1      t-1 appends 3-5@0 from the source
  | A/t-0  0-5@0  leader a0 in epoch 0
  | B/t-0  0-5@0  leader b0 in epoch 0
  | A/t-1  0-5@0  leader a1 in epoch 0
  | B/t-1  0-5@0  leader b1 in epoch 0

