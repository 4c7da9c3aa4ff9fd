E3-fail: --protocol first --set divergence=fail-or-recover

Like E3, but a topic without unclean election support stops mirroring when its source diverges.
Expected: The partition truncates, fails and waits for the operator. It is not retried, and a stop makes it writable.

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
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
     44.3s  b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
     44.4s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-29@0 from the source
  | A/t-0  0-29@0  leader a0 in epoch 0
  |      a1: 0-19@0
  | B/t-0  0-29@0  leader b0 in epoch 0

9. elect A/t-0 to=a1 unclean
            a-log   t-0 elects leader a1 in epoch 1 (unclean election)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 20
  | A/t-0  0-19@0  leader a1 in epoch 1
  |      a0: 0-29@0
  | B/t-0  0-29@0  leader b0 in epoch 0

10. fault heal a1>a0
11. until isr A/t-0=2
            network is restored from a1 to a0
     44.6s  b0      t-0 fetches from a1 at offset 30 (source leader epoch 1)
            a1      t-0 reports divergence to b0: epoch 0 ends at offset 20
     44.7s  b0      t-0 truncates from offset 30 to 20 (diverging epoch)
            b0      t-0 reports divergence to b1: epoch 0 ends at offset 20
            b0      t-0 stops fetching at offset 20
            b1      t-0 truncates from offset 30 to 20 (diverging epoch)
            b1      t-0 state MIRRORING -> FAILED: the source's history differs from what was mirrored; no more retries
     46.4s  a1      t-0 reports divergence to a0: epoch 0 ends at offset 20
            a0      t-0 truncates from offset 30 to 20 (diverging epoch)
            a-log   t-0 ISR is [a0 a1]
  | A/t-0  0-19@0  leader a1 in epoch 1
  | B/t-0  0-19@0  leader b0 in epoch 0

12. produce q A/t-0 5
13. until state B/t-0=FAILED
            a1      t-0 appends 20-24@1 from a producer
            q       t-0 acknowledged at 20-24 by a1
  | A/t-0  0-19@0 20-24@1  leader a1 in epoch 1
  | B/t-0  0-19@0  leader b0 in epoch 0

14. after 5m describe B/t-0 in m
     5m46s  b-admin t-0 described: desired mirroring, FAILED (the source's history differs from what was mirrored), attempts -1, lag unknown, last mirrored epoch -1

15. stop t in m
20. until state B/t-0=STOPPED
21. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state FAILED -> STOPPING
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 20@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-19@0 20-24@1  leader a1 in epoch 1
  | B/t-0  0-19@0 20:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 20, source log end 25, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  lost: 5 not yet mirrored when the failover began
    A 20@1 key=10 value=1, acknowledged
    A 21@1 key=10 value=2, acknowledged
    A 22@1 key=10 value=3, acknowledged
    A 23@1 key=10 value=4, acknowledged
    A 24@1 key=10 value=5, acknowledged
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
