S9-recover: --protocol first

Like S9, but with one retry and a 2-minute outage.
Expected: The partition stays FAILED until the operator recovers it. Recovery resets the attempt count.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until state B/t-0=MIRRORING
4. until lag B/t-0=0
5. until quiet
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

6. fault crash a0 for 2m
            a0      crashes

7. fault crash a1 for 2m
8. until state B/t-0=FAILED
9. until attempts B/t-0=2
            a1      crashes
      9.0s  a-log   a0 is fenced
            a-log   t-0, __mirror_state-0 elects leader a1 in epoch 1
            a-log   a1 is fenced
            a-log   t-0, __mirror_state-0 has no leader in epoch 2; eligible: [a1]
            a-log   __mirror_state-1 has no leader in epoch 1; eligible: [a1]
     10.4s  b0      t-0 stops fetching at offset 3
            b1      t-0 state MIRRORING -> FAILED: no broker of the source answers; attempt 1
     11.4s  b1      t-0 state FAILED -> MIRRORING
     21.4s  b0      t-0 stops fetching at offset 3
            b1      t-0 state MIRRORING -> FAILED: no broker of the source answers; attempt 2
        2m  a0      restarts (incarnation 2)
            a1      restarts (incarnation 2)
            a-log   a0 is fenced
            a-log   a1 is fenced
            a-log   t-0 ISR is []; last known leader: [a1]
            a-log   a0 is unfenced
            a-log   a1 is unfenced
            a-log   t-0, __mirror_state-0 elects leader a1 in epoch 3
            a-log   __mirror_state-1 elects leader a1 in epoch 2
            a-log   t-0 ISR is [a0 a1]
  | A/t-0  0-2@0  leader a1 in epoch 3
  | B/t-0  0-2@0  leader b0 in epoch 0

10. after 3m describe B/t-0 in m
11. until isr A/t-0=2
     3m21s  b-admin t-0 described: desired mirroring, FAILED (no broker of the source answers), attempts 2, lag unknown, last mirrored epoch -1

12. produce p A/t-0 1
            a1      t-0 appends 3@3 from a producer
            p       t-0 acknowledged at 3 by a1
  | A/t-0  0-2@0 3@3  leader a1 in epoch 3
  | B/t-0  0-2@0  leader b0 in epoch 0

13. recover t in m
14. until state B/t-0=MIRRORING
15. until leo B/t-0=4
16. until quiet
            b-log   t is asked to start mirroring (mirror m), recovery request 1
            b1      t-0 state FAILED -> MIRRORING
            b0      t-0 fetches from a1 at offset 3 (source leader epoch 3)
            b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 3 (2 times)
            b-log   t-0 leader epoch bumped to 3
            b1      t-0 state EPOCH_FENCING -> MIRRORING
            b0      t-0 fetches from a1 at offset 3 (source leader epoch 3)
            b0      t-0 appends 3@3 from the source
  | A/t-0  0-2@0 3@3  leader a1 in epoch 3
  | B/t-0  0-2@0 3@3  leader b0 in epoch 3

