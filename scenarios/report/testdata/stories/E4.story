E4: --protocol first --set divergence=fail-or-recover

Like E3, but B's topic supports unclean elections and its follower b1 is down.
Expected: The mirror waits in ULE_RECOVERY until every replica has truncated. Otherwise an unclean election of b1
could bring back the 10 records that A lost.

1. produce p A/t-0 20
2. until quiet
      0.1s  a0      t-0 appends 0-19@0 from a producer
            p       t-0 acknowledged at 0-19 by a0
  | A/t-0  0-19@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. fault cut a1>a0
            network partition from a1 to a0

4. after 1s produce p A/t-0 10
5. until isr A/t-0=1
      1.1s  a0      t-0 appends 20-29@0 from a producer
     44.2s  a-log   t-0 ISR is [a0]
            p       t-0 acknowledged at 20-29 by a0
  | A/t-0  0-29@0  leader a0 in epoch 0
  |      a1: 0-19@0
  | B/t-0  empty  leader b0 in epoch 0

6. start t in m
7. until state B/t-0=MIRRORING
8. until lag B/t-0=0
9. until quiet within 1s or-go-on
            b-log   t is asked to start mirroring (mirror m)
            b0      t-0 state UNKNOWN -> PREPARING
     44.3s  b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b0      t-0 state PREPARING -> MIRRORING
     44.4s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-29@0 from the source
  | A/t-0  0-29@0  leader a0 in epoch 0
  |      a1: 0-19@0
  | B/t-0  0-29@0  leader b0 in epoch 0

10. fault crash b1
11. until isr B/t-0=1
            b1      crashes
     53.0s  b-log   b1 is fenced
            b-log   t-0 ISR is [b0]

12. elect A/t-0 to=a1 unclean
            a-log   t-0 elects leader a1 in epoch 1 (unclean election)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 20
  | A/t-0  0-19@0  leader a1 in epoch 1
  |      a0: 0-29@0
  | B/t-0  0-29@0  leader b0 in epoch 0

13. fault heal a1>a0
14. until isr A/t-0=2
            network is restored from a1 to a0
     53.2s  b0      t-0 fetches from a1 at offset 30 (source leader epoch 1)
            a1      t-0 reports divergence to b0: epoch 0 ends at offset 20
            b0      t-0 truncates from offset 30 to 20 (diverging epoch)
            b0      t-0 stops fetching at offset 20
            b0      t-0 state MIRRORING -> ULE_RECOVERY
     55.0s  a1      t-0 reports divergence to a0: epoch 0 ends at offset 20
            a0      t-0 truncates from offset 30 to 20 (diverging epoch)
            a-log   t-0 ISR is [a0 a1]
  | A/t-0  0-19@0  leader a1 in epoch 1
  | B/t-0  0-19@0  leader b0 in epoch 0
  |      b1: 0-29@0

15. produce q A/t-0 5
16. until state B/t-0=ULE_RECOVERY
            a1      t-0 appends 20-24@1 from a producer
            q       t-0 acknowledged at 20-24 by a1
  | A/t-0  0-19@0 20-24@1  leader a1 in epoch 1
  | B/t-0  0-19@0  leader b0 in epoch 0
  |      b1: 0-29@0

17. after 1m describe B/t-0 in m
     1m55s  b-admin t-0 described: desired mirroring, ULE_RECOVERY, lag unknown, last mirrored epoch -1

18. fault heal b1
19. until state B/t-0=MIRRORING
20. until leo B/t-0=25
21. until quiet
            b1      restarts (incarnation 2)
            b-log   b1 is fenced
            b0      t-0 reports divergence to b1: epoch 0 ends at offset 20
            b-log   b1 is unfenced
            b1      t-0 truncates from offset 30 to 20 (diverging epoch)
            b0      t-0 state ULE_RECOVERY -> MIRRORING
            b-log   t-0 ISR is [b0 b1]
            b0      t-0 fetches from a1 at offset 20 (source leader epoch 1)
            b0      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 20 (2 times)
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 state EPOCH_FENCING -> MIRRORING
            b0      t-0 fetches from a1 at offset 20 (source leader epoch 1)
            b0      t-0 appends 20-24@1 from the source
  | A/t-0  0-19@0 20-24@1  leader a1 in epoch 1
  | B/t-0  0-19@0 20-24@1  leader b0 in epoch 1

t-0: no failover completed, A was the original source
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  outside the fault model: 10 removed by an unclean election or a power loss on the whole ISR
    A 20@0 key=9 value=21, acknowledged
    A 21@0 key=9 value=22, acknowledged
    A 22@0 key=9 value=23, acknowledged
    A 23@0 key=9 value=24, acknowledged
    A 24@0 key=9 value=25, acknowledged
    A 25@0 key=9 value=26, acknowledged
    A 26@0 key=9 value=27, acknowledged
    A 27@0 key=9 value=28, acknowledged
    A 28@0 key=9 value=29, acknowledged
    A 29@0 key=9 value=30, acknowledged
  followed: 10 truncated from the destination to match the source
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
