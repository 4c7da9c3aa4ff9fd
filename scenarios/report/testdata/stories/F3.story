F3: --protocol first

B mirrors 5 records and is promoted. A's replica a1 has only 3, is elected uncleanly as epoch 1, and takes 2
different records at offsets 3 and 4.
Expected: Truncating by epoch removes records that truncating by offset would keep. A truncates to the end of epoch
0 and gets the 2 lost records back from B.

1. produce p A/t-0 3
2. until quiet
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. fault cut a1>a0
            network partition from a1 to a0

4. after 1s produce p A/t-0 2
5. until isr A/t-0=1
      1.1s  a0      t-0 appends 3-4@0 from a producer
     44.2s  a-log   t-0 ISR is [a0]
            p       t-0 acknowledged at 3-4 by a0
  | A/t-0  0-4@0  leader a0 in epoch 0
  |      a1: 0-2@0
  | B/t-0  empty  leader b0 in epoch 0

6. start t in B/m
7. until state B/t-0=MIRRORING
8. until lag B/t-0=0
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
     44.3s  b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
     44.4s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-4@0 from the source
  | A/t-0  0-4@0  leader a0 in epoch 0
  |      a1: 0-2@0
  | B/t-0  0-4@0  leader b0 in epoch 0

9. stop t in B/m
10. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 5
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 5@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0-4@0  leader a0 in epoch 0
  |      a1: 0-2@0
  | B/t-0  0-4@0 5:reset@1  leader b0 in epoch 1

11. elect A/t-0 to=a1 unclean
            b0      t-0 is writable
            a-log   t-0 elects leader a1 in epoch 1 (unclean election)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 3
  | A/t-0  0-2@0  leader a1 in epoch 1
  |      a0: 0-4@0
  | B/t-0  0-4@0 5:reset@1  leader b0 in epoch 1

12. fault heal a1>a0
13. until isr A/t-0=2
            network is restored from a1 to a0
     46.4s  a1      t-0 reports divergence to a0: epoch 0 ends at offset 3
            a0      t-0 truncates from offset 5 to 3 (diverging epoch)
            a-log   t-0 ISR is [a0 a1]
  | A/t-0  0-2@0  leader a1 in epoch 1
  | B/t-0  0-4@0 5:reset@1  leader b0 in epoch 1

14. produce q A/t-0 2
15. until quiet
            a1      t-0 appends 3-4@1 from a producer
            q       t-0 acknowledged at 3-4 by a1
  | A/t-0  0-2@0 3-4@1  leader a1 in epoch 1
  | B/t-0  0-4@0 5:reset@1  leader b0 in epoch 1

16. start t in A/m
17. until state A/t-0=MIRRORING
18. until lag A/t-0=0
19. until quiet
     46.5s  a-log   t is asked to start mirroring (mirror m)
            a1      t-0 state UNKNOWN -> PREPARING
            a1      t-0 looks up the LME at b1: epoch 0
            a1      t-0 truncates from offset 5 to 3 (alignment to the LME)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 3
            a0      t-0 truncates from offset 5 to 3 (diverging epoch)
     46.6s  a1      t-0 fetches from b0 at offset 3 (source leader epoch 1)
            a1      t-0 stops fetching at offset 3
            a1      t-0 finishes alignment at offset 3
            a1      t-0 state PREPARING -> MIRRORING
            a1      t-0 fetches from b0 at offset 3 (source leader epoch 1)
     46.7s  a1      t-0 appends 3-4@0 from the source
            a1      t-0 appends reset marker 5@1 from the source
  | A/t-0  0-4@0 5:reset@1  leader a1 in epoch 1
  | B/t-0  0-4@0 5:reset@1  leader b0 in epoch 1

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 5, source log end 5, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 0
  both clusters were writable for 2.1s
  discarded: 2 truncated during alignment and missing from the new source
    A 3@1 key=10 value=1, acknowledged
    A 4@1 key=10 value=2, acknowledged
