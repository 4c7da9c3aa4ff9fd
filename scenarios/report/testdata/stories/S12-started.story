S12-started: --protocol first --set unknown-state=read-only

Like S12, but the mirror is restarted before the leader changes. A is unreachable, so the partition stays in
PREPARING.
Expected: The new leader accepts no writes. Log alignment would truncate anything that it acknowledged.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b2      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b2      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

5. stop t in m
6. until state B/t-0=STOPPED
7. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b2      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b2      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b2      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

8. fault cut A>B
            network partition from cluster A to cluster B

9. start t in m
10. until state B/t-0=PREPARING
      4.4s  b-log   t is asked to start mirroring (mirror m)
            b0      t-0 is read-only
            b2      t-0 state STOPPED -> PREPARING

11. fault delay b1>b2 by=3s
            network delay of 3s from b1 to b2

12. elect B/t-0 to=b1
            b-log   t-0 elects leader b1 in epoch 2
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b1 in epoch 2

13. produce q B/t-0 1
            q       t-0 produce fails: READ_ONLY_TOPIC

14. fault heal b1>b2
            network is restored from b1 to b2
      7.4s  b1      t-0 reads its mirror state: PREPARING
            b2      t-0 state PREPARING is stored again

15. after 5s produce q B/t-0 1
      9.4s  q       t-0 produce fails: READ_ONLY_TOPIC
     17.4s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     18.4s  b2      t-0 state FAILED -> PREPARING
     28.4s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     29.4s  b2      t-0 state FAILED -> PREPARING
     39.4s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     40.4s  b2      t-0 state FAILED -> PREPARING
     50.4s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     51.4s  b2      t-0 state FAILED -> PREPARING
      1m1s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
      1m2s  b2      t-0 state FAILED -> PREPARING
     1m12s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     1m13s  b2      t-0 state FAILED -> PREPARING
     1m23s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     1m24s  b2      t-0 state FAILED -> PREPARING
     1m34s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     1m35s  b2      t-0 state FAILED -> PREPARING
     1m45s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     1m46s  b2      t-0 state FAILED -> PREPARING
     1m56s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
     1m57s  b2      t-0 state FAILED -> PREPARING
      2m7s  b2      t-0 state PREPARING -> FAILED: no broker of the source answers; attempt 1
      2m8s  b2      t-0 state FAILED -> PREPARING

t-0: A is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0, undone
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 4.0s
  no records lost
