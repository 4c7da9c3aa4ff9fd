F10: --protocol first

One topic is stopped, and then one request stops the other 49. The controller crashes before their epoch bumps,
leaving them STOPPING.
Expected: All topics finish stopping under the next controller. Meanwhile none mirrors, and only the STOPPED ones
accept writes.

1. produce p A/t01-0 1
      0.1s  a0      t01-0 appends 0@0 from a producer
            p       t01-0 acknowledged at 0 by a0
  | A/t01-0  0@0  leader a0 in epoch 0
  | B/t01-0  empty  leader b0 in epoch 0
  | A/t02-0 … t50-0 (49)  empty  leader a0 in epoch 0
  | B/t02-0 … t50-0 (49)  empty  leader b0 in epoch 0

2. produce p A/t25-0 1
            a0      t25-0 appends 0@0 from a producer
            p       t25-0 acknowledged at 0 by a0
  | A/t25-0  0@0  leader a0 in epoch 0
  | B/t25-0  empty  leader b0 in epoch 0

3. produce p A/t50-0 1
            a0      t50-0 appends 0@0 from a producer
            p       t50-0 acknowledged at 0 by a0
  | A/t50-0  0@0  leader a0 in epoch 0
  | B/t50-0  empty  leader b0 in epoch 0

4. start t01 … t50 in n
5. until quiet
      0.2s  b-log   t01 … t50 (50) is asked to start mirroring (mirror n)
            b0      t01-0 … t49-0 (26) state UNKNOWN -> PREPARING
            b1      t02-0 … t50-0 (24) state UNKNOWN -> PREPARING
            b0      t01-0 … t50-0 (50) looks up the LME at a1: none
            b0      t01-0 … t50-0 (50) fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t01-0 … t50-0 (50) stops fetching at offset 0
            b0      t01-0 … t50-0 (50) finishes alignment at offset 0
            b0      t01-0 … t49-0 (26) state PREPARING -> MIRRORING
            b1      t02-0 … t50-0 (24) state PREPARING -> MIRRORING
            b0      t01-0 … t50-0 (50) fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t01-0, t25-0, t50-0 appends 0@0 from the source
  | A/t01-0, t25-0, t50-0  0@0  leader a0 in epoch 0
  | B/t01-0, t25-0, t50-0  0@0  leader b0 in epoch 0

6. stop t01 in n
7. until writable B/t01-0
      0.9s  b-log   t01 is asked to stop mirroring and fail over (mirror n)
            b0      t01-0 state MIRRORING -> STOPPING
            b0      t01-0 stops fetching at offset 1
            b0      t01-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t01-0 leader epoch bumped to 1
            b0      t01-0 appends reset marker 1@1 while stopping
            b0      t01-0 state STOPPING -> STOPPED
            b0      t01-0 is writable
  | A/t01-0  0@0  leader a0 in epoch 0
  | B/t01-0  0@0 1:reset@1  leader b0 in epoch 1

8. fault crash b-c0 for 30s at-point stop.fetcher-removed

9. at 20s stop t02 … t50 in n
     20.0s  b-log   t02 … t50 (49) is asked to stop mirroring and fail over (mirror n)
            b0      t03-0 … t49-0 (25) state MIRRORING -> STOPPING
            b1      t02-0 … t50-0 (24) state MIRRORING -> STOPPING
            b0      t02-0 … t49-0 (47) stops fetching at offset 0
            b-c0    crashes
            b0      t03-0 … t49-0 (25) stores the last mirrored epoch (LME): none
            b1      t02-0 … t44-0 (22) stores the last mirrored epoch (LME): none
            b0      t25-0, t50-0 stops fetching at offset 1
            b1      t25-0, t50-0 stores the last mirrored epoch (LME): epoch 0

10. after 2s produce p A/t01-0 1
     22.0s  a0      t01-0 appends 1@0 from a producer
            p       t01-0 acknowledged at 1 by a0
  | A/t01-0  0-1@0  leader a0 in epoch 0
  | B/t01-0  0@0 1:reset@1  leader b0 in epoch 1

11. produce p A/t50-0 1
            a0      t50-0 appends 1@0 from a producer
            p       t50-0 acknowledged at 1 by a0
  | A/t50-0  0-1@0  leader a0 in epoch 0
  | B/t50-0  0@0  leader b0 in epoch 0

12. produce q B/t01-0 1
            b0      t01-0 appends 2@1 from a producer
            q       t01-0 acknowledged at 2 by b0
  | A/t01-0  0-1@0  leader a0 in epoch 0
  | B/t01-0  0@0 1:reset@1 2@1  leader b0 in epoch 1

13. produce q B/t50-0 1
            q       t50-0 produce fails: READ_ONLY_TOPIC

14. stop t01 … t50 in n
15. until quiet
     24.0s  b-log   t02-0 … t50-0 (49) leader epoch bumped to 1
            b0      t02-0 … t49-0 (47) appends reset marker 0@1 while stopping
            b0      t03-0 … t49-0 (25) state STOPPING -> STOPPED
            b0      t03-0 … t49-0 (25) is writable
            b1      t02-0 … t23-0 (14) state STOPPING -> STOPPED
            b0      t02-0 … t23-0 (14) is writable
            b0      t25-0, t50-0 appends reset marker 1@1 while stopping
            b1      t25-0 … t50-0 (10) state STOPPING -> STOPPED
     24.1s  b0      t25-0 … t50-0 (10) is writable
     50.0s  b-c0    restarts (incarnation 2)
  | A/t02-0 … t49-0 (47)  empty  leader a0 in epoch 0
  | B/t02-0 … t49-0 (47)  0:reset@1  leader b0 in epoch 1
  | A/t25-0  0@0  leader a0 in epoch 0
  | B/t25-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t50-0  0-1@0  leader a0 in epoch 0
  | B/t50-0  0@0 1:reset@1  leader b0 in epoch 1

t01-0: B is the active cluster
  failover A -> B by mirror n: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror n: no LME, so the log is copied from scratch
  both clusters were writable for 51.2s
  after: 1 written to the old source after the failover and stored only there
    A 1@0 key=11 value=4, acknowledged
t02-0 … t49-0 (47): B is the active cluster
  failover A -> B by mirror n: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror n: no LME, so the log is copied from scratch
  both clusters were writable for 28.1s
  no records lost
t25-0: B is the active cluster
  failover A -> B by mirror n: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror n: no LME, so the log is copied from scratch
  both clusters were writable for 28.1s
  no records lost
t50-0: B is the active cluster
  failover A -> B by mirror n: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror n: no LME, so the log is copied from scratch
  both clusters were writable for 28.1s
  after: 1 written to the old source after the failover and stored only there
    A 1@0 key=11 value=5, acknowledged
