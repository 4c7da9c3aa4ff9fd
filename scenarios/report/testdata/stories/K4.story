K4: --protocol first --set epoch-floor=fenced --set stop-bump=if-not-above

Replays a run of the July 2026 prototype. A mirrors B and is promoted in leader epoch 10. B reaches the same epoch
through elections, takes a record, and fails back while b1 is down. Under aligned, as on the brokers, b1 rejoins the ISR
with that record where the other replicas have the reset marker.
Expected: b1 truncates before it rejoins.

1. produce p B/w-0 1
      0.1s  b0      w-0 appends 0@0 from a producer
            p       w-0 acknowledged at 0 by b0
  | B/w-0  0@0  leader b0 in epoch 0

2. start w in A/m
3. until hw A/w-0=1
4. until epoch A/w-0>=10
            a-log   w is created with 1 partition
            a-log   w is asked to start mirroring (mirror m)
            a0      w-0 state UNKNOWN -> PREPARING
      0.2s  a0      w-0 looks up the LME at b1: none
            a0      w-0 fetches from b0 at offset 0 (source leader epoch 0)
      0.3s  a0      w-0 stops fetching at offset 0
            a0      w-0 finishes alignment at offset 0
            a0      w-0 state PREPARING -> MIRRORING
            a0      w-0 fetches from b0 at offset 0 (source leader epoch 0)
            a0      w-0 appends 0@0 from the source
      0.4s  a-log   w-0 leader epoch bumped to 10
  | A/w-0  0@0  leader a0 in epoch 10
  | B/w-0  0@0  leader b0 in epoch 0

5. stop w in A/m
6. until state A/w-0=STOPPED
7. until writable A/w-0
            a0      w-0 stops fetching at offset 1
            a-log   w is asked to stop mirroring and fail over (mirror m)
            a0      w-0 state MIRRORING -> STOPPING
            a0      w-0 stops fetching at offset 1
            a0      w-0 stores the last mirrored epoch (LME): epoch 0
            a0      w-0 appends reset marker 1@10 while stopping
            a0      w-0 state STOPPING -> STOPPED
            a0      w-0 is writable
  | A/w-0  0@0 1:reset@10  leader a0 in epoch 10
  | B/w-0  0@0  leader b0 in epoch 0

8. produce q A/w-0 1
            a0      w-0 appends 2@10 from a producer
            q       w-0 acknowledged at 2 by a0
  | A/w-0  0@0 1:reset@10 2@10  leader a0 in epoch 10
  | B/w-0  0@0  leader b0 in epoch 0

9. elect B/w-0
            b-log   w-0 elects leader b1 in epoch 1
            b-log   w-0 elects leader b0 in epoch 2
            b0      w-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b1 in epoch 3
            b1      w-0 reports divergence to b0: epoch 0 ends at offset 1
            b0      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b0 in epoch 4
            b0      w-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b1 in epoch 5
            b1      w-0 reports divergence to b0: epoch 0 ends at offset 1
            b0      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b0 in epoch 6
            b0      w-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b1 in epoch 7
            b1      w-0 reports divergence to b0: epoch 0 ends at offset 1
            b0      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b0 in epoch 8
            b0      w-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b1 in epoch 9
            b1      w-0 reports divergence to b0: epoch 0 ends at offset 1
            b0      w-0 has nothing to truncate at offset 1 (diverging epoch)
            b-log   w-0 elects leader b0 in epoch 10
            b0      w-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      w-0 has nothing to truncate at offset 1 (diverging epoch)
  | A/w-0  0@0 1:reset@10 2@10  leader a0 in epoch 10
  | B/w-0  0@0  leader b0 in epoch 10

10. produce p B/w-0 1
            b0      w-0 appends 1@10 from a producer
            p       w-0 acknowledged at 1 by b0
  | A/w-0  0@0 1:reset@10 2@10  leader a0 in epoch 10
  | B/w-0  0@0 1@10  leader b0 in epoch 10

11. fault crash b1
12. until isr B/w-0=1
            b1      crashes
      9.0s  b-log   b1 is fenced
            b-log   __mirror_state-1 elects leader b0 in epoch 1
            b-log   w-0 ISR is [b0]

13. start w in B/m
14. until hw B/w-0=3
            b-log   w is asked to start mirroring (mirror m)
            b0      w-0 state UNKNOWN -> PREPARING
      9.1s  b0      w-0 looks up the LME at a0: epoch 0
            b0      w-0 truncates from offset 2 to 1 (alignment to the LME)
            b0      w-0 fetches from a0 at offset 1 (source leader epoch 10)
      9.2s  b0      w-0 stops fetching at offset 1
            b0      w-0 finishes alignment at offset 1
            b0      w-0 state PREPARING -> MIRRORING
            b0      w-0 fetches from a0 at offset 1 (source leader epoch 10)
            b0      w-0 appends reset marker 1@10 from the source
            b0      w-0 appends 2@10 from the source
  | A/w-0  0@0 1:reset@10 2@10  leader a0 in epoch 10
  | B/w-0  0@0 1:reset@10 2@10  leader b0 in epoch 10
  |      b1: 0@0 1@10

15. fault heal b1
16. until isr B/w-0=2
            b1      restarts (incarnation 2)
            b-log   w-0 leader epoch bumped to 20
            b0      w-0 stops fetching at offset 3
            b-log   b1 is fenced
            b0      w-0 reports divergence to b1: epoch 10 ends at offset 1
            b-log   b1 is unfenced
            b1      w-0 truncates from offset 2 to 1 (diverging epoch)
      9.3s  b-log   w-0 ISR is [b0 b1]
            b0      w-0 fetches from a0 at offset 3 (source leader epoch 10)
  | A/w-0  0@0 1:reset@10 2@10  leader a0 in epoch 10
  | B/w-0  0@0 1:reset@10 2@10  leader b0 in epoch 20

w-0: A is the active cluster
  failover B -> A by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment A <- B by mirror m: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: LME 0
  both clusters were writable for 8.7s
  discarded: 1 truncated during alignment and missing from the new source
    B 1@10 key=8 value=2, acknowledged
