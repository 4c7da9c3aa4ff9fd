N2: --protocol first

Broker b2 is down, and has left the ISR of the middle partition of two topics. Only one of them supports unclean elections.
Expected: That topic's partition stays in PREPARING until b2 is back, and the other waits only for its ISR. Meanwhile a pause of the
first is refused, although its other partitions are MIRRORING.

1. reassign B/all-1 to=b0,b1,b2
      0.1s  b-log   all-1 ISR is [b0 b1]; replicas during reassignment: [b0 b1 b2]
  | A/all-0 … isr-2 (6)  empty  leader a0 in epoch 0
  | B/all-0 … isr-2 (6)  empty  leader b0 in epoch 0

2. reassign B/isr-1 to=b0,b1,b2
3. until isr B/all-1=3
4. until isr B/isr-1=3
5. until quiet
            b-log   all-1 is reassigned to [b0 b1 b2] in epoch 0
            b-log   isr-1 ISR is [b0 b1]; replicas during reassignment: [b0 b1 b2]
            b-log   isr-1 is reassigned to [b0 b1 b2] in epoch 0

6. fault crash b2
7. until isr B/all-1=2
8. until isr B/isr-1=2
            b2      crashes
      9.0s  b-log   b2 is fenced
            b-log   all-1, isr-1 ISR is [b0 b1]

9. elect B/all-1 to=b1
            b-log   all-1 elects leader b1 in epoch 1
  | A/all-1  empty  leader a0 in epoch 0
  | B/all-1  empty  leader b1 in epoch 1

10. elect B/isr-1 to=b1
            b-log   isr-1 elects leader b1 in epoch 1
  | A/isr-1  empty  leader a0 in epoch 0
  | B/isr-1  empty  leader b1 in epoch 1

11. produce p A/all-1 2
            a0      all-1 appends 0-1@0 from a producer
            p       all-1 acknowledged at 0-1 by a0
  | A/all-1  0-1@0  leader a0 in epoch 0
  | B/all-1  empty  leader b1 in epoch 1

12. start all isr in m
13. until state B/isr-*=MIRRORING
14. until state B/all-0=MIRRORING
15. until state B/all-2=MIRRORING
      9.1s  b-log   all, isr is asked to start mirroring (mirror m)
            b0      all-0 … isr-2 (6) state UNKNOWN -> PREPARING
            b0      all-0 … isr-2 (4) looks up the LME at a0: none
            b1      all-1, isr-1 looks up the LME at a0: none
            b0      all-0 … isr-2 (4) fetches from a0 at offset 0 (source leader epoch 0)
            b1      all-1, isr-1 fetches from a0 at offset 0 (source leader epoch 0)
      9.2s  b0      all-0 … isr-2 (4) stops fetching at offset 0
            b0      all-0 … isr-2 (4) finishes alignment at offset 0
            b0      all-0 … isr-2 (4) state PREPARING -> MIRRORING
            b1      all-1, isr-1 stops fetching at offset 0
            b1      isr-1 finishes alignment at offset 0
            b0      isr-1 state PREPARING -> MIRRORING

16. wait 5s
            b0      all-0 … isr-2 (4) fetches from a0 at offset 0 (source leader epoch 0)
            b1      isr-1 fetches from a0 at offset 0 (source leader epoch 0)

17. pause all in m
     14.2s  b-admin all request fails: INVALID_CLUSTER_MIRROR_STATE

19. fault heal b2
20. until state B/all-1=MIRRORING
21. until hw B/all-1=2
22. until quiet
            b2      restarts (incarnation 2)
            b-log   b2 is fenced
            b1      all-1 finishes alignment at offset 0
            b-log   b2 is unfenced
            b0      all-1 state PREPARING -> MIRRORING
            b-log   all-1, isr-1 ISR is [b0 b1 b2]
            b1      all-1 fetches from a0 at offset 0 (source leader epoch 0)
     14.3s  b1      all-1 appends 0-1@0 from the source
  | A/all-1  0-1@0  leader a0 in epoch 0
  | B/all-1  0-1@0  leader b1 in epoch 1

23. pause all in m
24. until state B/all-*=PAUSED
            b-log   all is asked to pause mirroring (mirror m)
            b0      all-0, all-1, all-2 state MIRRORING -> PAUSING
            b0      all-0, all-2 stops fetching at offset 0
            b0      all-0, all-2 state PAUSING -> PAUSED
            b1      all-1 stops fetching at offset 2
            b0      all-1 state PAUSING -> PAUSED

