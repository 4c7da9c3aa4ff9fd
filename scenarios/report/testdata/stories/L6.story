L6: --protocol first

B has mirrored 10 records, but its follower has only 5. A deletes its first 8 records and goes idle.
Expected: The log start never passes the high watermark. It reaches 8 when the follower catches up, without any new
record from A.

1. produce p A/t-0 5
      0.1s  a0      t-0 appends 0-4@0 from a producer
            p       t-0 acknowledged at 0-4 by a0
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-4@0 from the source
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  0-4@0  leader b0 in epoch 0

6. fault cut b1>b0 for 10s
            network partition from b1 to b0

7. produce p A/t-0 5
8. until leo B/t-0=10
            a0      t-0 appends 5-9@0 from a producer
            p       t-0 acknowledged at 5-9 by a0
            b0      t-0 appends 5-9@0 from the source
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-9@0  high watermark 5  leader b0 in epoch 0
  |      b1: 0-4@0

9. delete-records A/t-0 before=8
10. until start A/t-0=8
11. until start B/t-0>=5
12. until start B/t-0@b0=8
13. until start B/t-0@b1=8
14. until quiet
            a0      t-0 log start offset moves from 0 to 8
      0.9s  a1      t-0 log start offset moves from 0 to 8
            b0      t-0 log start offset moves from 0 to 5
     10.4s  network is restored from b1 to b0
     12.4s  b1      t-0 has nothing to truncate at offset 5 (restart from an empty log)
            b1      t-0 log start offset moves from 0 to 5
     12.8s  b0      t-0 log start offset moves from 5 to 8
     12.9s  b1      t-0 log start offset moves from 5 to 8
  | A/t-0  8-9@0  log start 8  leader a0 in epoch 0
  | B/t-0  8-9@0  log start 8  leader b0 in epoch 0

