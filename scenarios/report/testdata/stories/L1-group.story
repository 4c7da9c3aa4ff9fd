L1-group: --protocol first

Like L1, with a group that has committed offset 30 on both clusters.
Expected: The group's offset moves up to the new log start. Left below 100, it would trigger the reset policy, which
might skip the remaining records.

1. produce p A/t-0 30 batch=10
      0.1s  a0      t-0 appends 0-29@0 from a producer
            p       t-0 acknowledged at 0-20 by a0
  | A/t-0  0-29@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. consume g A/t-0
3. until read g=30
            g       joins its group on A, generation 1
            g       t-0 has no committed offset on A
            g       t-0 consumes 0-29

4. leave g
            a1      t-0 offset of group g is set to 30@0 by its consumer

5. produce p A/t-0 20 batch=10
            a0      t-0 appends 30-49@0 from a producer
            p       t-0 acknowledged at 30-40 by a0
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

6. start t in m
7. until lag B/t-0=0
8. until committed g B/t-0=30
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-49@0 from the source
        1m  b1      t-0 offset of group g is set to 30@0 by the mirror
  | A/t-0  0-49@0  leader a0 in epoch 0
  | B/t-0  0-49@0  leader b0 in epoch 0

9. pause t in m
10. until state B/t-0=PAUSED
            b-log   t is asked to pause mirroring (mirror m)
            b1      t-0 state MIRRORING -> PAUSING
            b0      t-0 stops fetching at offset 50
            b1      t-0 state PAUSING -> PAUSED

11. produce p A/t-0 60 batch=10
            a0      t-0 appends 50-109@0 from a producer
            p       t-0 acknowledged at 50-100 by a0
  | A/t-0  0-109@0  leader a0 in epoch 0
  | B/t-0  0-49@0  leader b0 in epoch 0

12. delete-records A/t-0 before=100
13. until start A/t-0=100
            a0      t-0 log start offset moves from 0 to 100
  | A/t-0  [100-109]@0  log start 100  leader a0 in epoch 0
  |      a1: 0-109@0
  | B/t-0  0-49@0  leader b0 in epoch 0

14. resume t in m
15. until leo B/t-0=110
16. until committed g B/t-0=100 within 5m or-go-on
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state PAUSED -> MIRRORING
            b0      t-0 fetches from a0 at offset 50 (source leader epoch 0)
            b0      t-0 drops its log, which ended at offset 50, and restarts empty at offset 100
            b0      t-0 log start offset moves from 0 to 100
            b1      t-0 drops its log, which ended at offset 50, and restarts empty at offset 100
            b1      t-0 log start offset moves from 0 to 100
            b0      t-0 appends 100-109@0 from the source
            a1      t-0 log start offset moves from 0 to 100
        2m  b1      t-0 offset of group g is set to 100@-1 by the mirror
  | A/t-0  [100-109]@0  log start 100  leader a0 in epoch 0
  | B/t-0  [100-109]@0  log start 100  leader b0 in epoch 0

18. consume g B/t-0 reset=earliest
19. until read g=40
            g       joins its group on B, generation 1
            g       t-0 committed offset is 100@-1 on B
            g       t-0 consumes 100-109

20. leave g on B
            b1      t-0 offset of group g is set to 110@0 by its consumer

t-0: no failover completed, A was the original source
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  trimmed: 50 truncated, and below the new source's log start offset
    B 0@0 key=9 value=1, acknowledged
    B 1@0 key=9 value=2, acknowledged
    B 2@0 key=9 value=3, acknowledged
    B 3@0 key=9 value=4, acknowledged
    B 4@0 key=9 value=5, acknowledged
    B 5@0 key=9 value=6, acknowledged
    B 6@0 key=9 value=7, acknowledged
    B 7@0 key=9 value=8, acknowledged
    B 8@0 key=9 value=9, acknowledged
    B 9@0 key=9 value=10, acknowledged
    B 10@0 key=9 value=11, acknowledged
    B 11@0 key=9 value=12, acknowledged
    B 12@0 key=9 value=13, acknowledged
    B 13@0 key=9 value=14, acknowledged
    B 14@0 key=9 value=15, acknowledged
    B 15@0 key=9 value=16, acknowledged
    B 16@0 key=9 value=17, acknowledged
    B 17@0 key=9 value=18, acknowledged
    B 18@0 key=9 value=19, acknowledged
    B 19@0 key=9 value=20, acknowledged
    B 20@0 key=9 value=21, acknowledged
    B 21@0 key=9 value=22, acknowledged
    B 22@0 key=9 value=23, acknowledged
    B 23@0 key=9 value=24, acknowledged
    B 24@0 key=9 value=25, acknowledged
    B 25@0 key=9 value=26, acknowledged
    B 26@0 key=9 value=27, acknowledged
    B 27@0 key=9 value=28, acknowledged
    B 28@0 key=9 value=29, acknowledged
    B 29@0 key=9 value=30, acknowledged
    B 30@0 key=9 value=31, acknowledged
    B 31@0 key=9 value=32, acknowledged
    B 32@0 key=9 value=33, acknowledged
    B 33@0 key=9 value=34, acknowledged
    B 34@0 key=9 value=35, acknowledged
    B 35@0 key=9 value=36, acknowledged
    B 36@0 key=9 value=37, acknowledged
    B 37@0 key=9 value=38, acknowledged
    B 38@0 key=9 value=39, acknowledged
    B 39@0 key=9 value=40, acknowledged
    B 40@0 key=9 value=41, acknowledged
    B 41@0 key=9 value=42, acknowledged
    B 42@0 key=9 value=43, acknowledged
    B 43@0 key=9 value=44, acknowledged
    B 44@0 key=9 value=45, acknowledged
    B 45@0 key=9 value=46, acknowledged
    B 46@0 key=9 value=47, acknowledged
    B 47@0 key=9 value=48, acknowledged
    B 48@0 key=9 value=49, acknowledged
    B 49@0 key=9 value=50, acknowledged
  overtaken: 50 removed by retention or DeleteRecords before a running mirror had copied them
    A 50@0 key=9 value=51, acknowledged
    A 51@0 key=9 value=52, acknowledged
    A 52@0 key=9 value=53, acknowledged
    A 53@0 key=9 value=54, acknowledged
    A 54@0 key=9 value=55, acknowledged
    A 55@0 key=9 value=56, acknowledged
    A 56@0 key=9 value=57, acknowledged
    A 57@0 key=9 value=58, acknowledged
    A 58@0 key=9 value=59, acknowledged
    A 59@0 key=9 value=60, acknowledged
    A 60@0 key=9 value=61, acknowledged
    A 61@0 key=9 value=62, acknowledged
    A 62@0 key=9 value=63, acknowledged
    A 63@0 key=9 value=64, acknowledged
    A 64@0 key=9 value=65, acknowledged
    A 65@0 key=9 value=66, acknowledged
    A 66@0 key=9 value=67, acknowledged
    A 67@0 key=9 value=68, acknowledged
    A 68@0 key=9 value=69, acknowledged
    A 69@0 key=9 value=70, acknowledged
    A 70@0 key=9 value=71, acknowledged
    A 71@0 key=9 value=72, acknowledged
    A 72@0 key=9 value=73, acknowledged
    A 73@0 key=9 value=74, acknowledged
    A 74@0 key=9 value=75, acknowledged
    A 75@0 key=9 value=76, acknowledged
    A 76@0 key=9 value=77, acknowledged
    A 77@0 key=9 value=78, acknowledged
    A 78@0 key=9 value=79, acknowledged
    A 79@0 key=9 value=80, acknowledged
    A 80@0 key=9 value=81, acknowledged
    A 81@0 key=9 value=82, acknowledged
    A 82@0 key=9 value=83, acknowledged
    A 83@0 key=9 value=84, acknowledged
    A 84@0 key=9 value=85, acknowledged
    A 85@0 key=9 value=86, acknowledged
    A 86@0 key=9 value=87, acknowledged
    A 87@0 key=9 value=88, acknowledged
    A 88@0 key=9 value=89, acknowledged
    A 89@0 key=9 value=90, acknowledged
    A 90@0 key=9 value=91, acknowledged
    A 91@0 key=9 value=92, acknowledged
    A 92@0 key=9 value=93, acknowledged
    A 93@0 key=9 value=94, acknowledged
    A 94@0 key=9 value=95, acknowledged
    A 95@0 key=9 value=96, acknowledged
    A 96@0 key=9 value=97, acknowledged
    A 97@0 key=9 value=98, acknowledged
    A 98@0 key=9 value=99, acknowledged
    A 99@0 key=9 value=100, acknowledged
