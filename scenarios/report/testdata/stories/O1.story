O1: --protocol first

B has 7 of A's 12 records when a group commits offset 10. B catches up. Then A deletes the records below 5, and the
group is reset to 3.
Expected: A synced offset always lies within the destination's log. It is 7, then 10, then 5.

1. produce p A/t-0 7
      0.1s  a0      t-0 appends 0-6@0 from a producer
            p       t-0 acknowledged at 0-6 by a0
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until leo B/t-0=7
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-6@0 from the source
  | A/t-0  0-6@0  leader a0 in epoch 0
  | B/t-0  0-6@0  leader b0 in epoch 0

4. fault cut a0>b0 for 90s
            network partition from a0 to b0

5. produce p A/t-0 3
            a0      t-0 appends 7-9@0 from a producer
            p       t-0 acknowledged at 7-9 by a0
  | A/t-0  0-9@0  leader a0 in epoch 0
  | B/t-0  0-6@0  leader b0 in epoch 0

6. consume g A/t-0
7. until read g=10
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-9

8. leave g
            a1      t-0 offset of group g is set to 10@0 by its consumer

9. produce p A/t-0 2
10. until committed g B/t-0=7 within 2m or-go-on
12. until committed g B/t-0=10 within 5m or-go-on
            a0      t-0 appends 10-11@0 from a producer
            p       t-0 acknowledged at 10-11 by a0
      4.4s  b0      t-0 fetches from a0 at offset 7 (source leader epoch 0) (14 times)
        1m  b1      t-0 offset of group g is set to 7@0 by the mirror
            b0      t-0 fetches from a0 at offset 7 (source leader epoch 0) (9 times)
     1m30s  network is restored from a0 to b0
     1m31s  b0      t-0 appends 7-11@0 from the source
        2m  b1      t-0 offset of group g is set to 10@0 by the mirror
  | A/t-0  0-11@0  leader a0 in epoch 0
  | B/t-0  0-11@0  leader b0 in epoch 0

13. delete-records A/t-0 before=5
14. until start B/t-0=5
            a0      t-0 log start offset moves from 0 to 5
            b0      t-0 log start offset moves from 0 to 5
  | A/t-0  5-11@0  log start 5  leader a0 in epoch 0
  | B/t-0  5-11@0  log start 5  leader b0 in epoch 0

15. reset-offset g A/t-0 to=3
16. until committed g B/t-0=5 within 5m or-go-on
            a1      t-0 offset of group g is set to 3@-1 by an admin
        3m  b1      t-0 offset of group g is set to 5@-1 by the mirror

