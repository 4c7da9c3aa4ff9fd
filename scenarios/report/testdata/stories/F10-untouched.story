F10-untouched: --protocol first

One request stops 50 topics. B's only controller crashes before writing it and stays down until the client times
out.
Expected: No topic is partly stopped. All 50 keep mirroring, and a second request stops them.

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

4. start t01 … t50 in m
5. until quiet
      0.2s  b-log   t01 … t50 (50) is asked to start mirroring (mirror m)
            b0      t02-0 … t50-0 (24) state UNKNOWN -> PREPARING
            b1      t01-0 … t49-0 (26) state UNKNOWN -> PREPARING
            b0      t01-0 … t50-0 (50) looks up the LME at a1: none
            b0      t01-0 … t50-0 (50) fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t01-0 … t50-0 (50) stops fetching at offset 0
            b0      t01-0 … t50-0 (50) finishes alignment at offset 0
            b0      t02-0 … t50-0 (24) state PREPARING -> MIRRORING
            b1      t01-0 … t49-0 (26) state PREPARING -> MIRRORING
            b0      t01-0 … t50-0 (50) fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t01-0, t25-0, t50-0 appends 0@0 from the source
  | A/t01-0, t25-0, t50-0  0@0  leader a0 in epoch 0
  | B/t01-0, t25-0, t50-0  0@0  leader b0 in epoch 0

6. at 20s fault cut b-c0>b-log for 1s
     20.0s  network partition from b-c0 to b-log

7. at 20s stop t01 … t50 in m

8. at 20100ms fault crash b-c0 for 70s
     20.1s  b-c0    crashes
     21.0s  network is restored from b-c0 to b-log
     1m20s  b-admin t01 … t50 (50) request fails: REQUEST_TIMED_OUT

9. at 85s describe B/t01-0 in m
     1m25s  b-admin t01-0 described: desired mirroring, MIRRORING, lag 0, last mirrored epoch -1

10. produce p A/t01-0 1
            a0      t01-0 appends 1@0 from a producer
            p       t01-0 acknowledged at 1 by a0
  | A/t01-0  0-1@0  leader a0 in epoch 0
  | B/t01-0  0@0  leader b0 in epoch 0

11. produce p A/t25-0 1
            a0      t25-0 appends 1@0 from a producer
            p       t25-0 acknowledged at 1 by a0
  | A/t25-0  0-1@0  leader a0 in epoch 0
  | B/t25-0  0@0  leader b0 in epoch 0

12. produce p A/t50-0 1
13. until leo B/t01-0=2
14. until leo B/t25-0=2
15. until leo B/t50-0=2
            a0      t50-0 appends 1@0 from a producer
            p       t50-0 acknowledged at 1 by a0
            b0      t01-0, t25-0, t50-0 appends 1@0 from the source
     1m30s  b-c0    restarts (incarnation 2)
  | A/t01-0, t25-0, t50-0  0-1@0  leader a0 in epoch 0
  | B/t01-0, t25-0, t50-0  0-1@0  leader b0 in epoch 0

16. after 10s stop t01 … t50 in m
17. until quiet
     1m35s  b-log   t01 … t50 (50) is asked to stop mirroring and fail over (mirror m)
            b0      t02-0 … t50-0 (24) state MIRRORING -> STOPPING
            b1      t01-0 … t49-0 (26) state MIRRORING -> STOPPING
            b0      t02-0 … t49-0 (47) stops fetching at offset 0
            b0      t02-0 … t44-0 (22) stores the last mirrored epoch (LME): none
            b0      t01-0, t25-0, t50-0 stops fetching at offset 2
            b0      t25-0, t50-0 stores the last mirrored epoch (LME): epoch 0
            b1      t01-0 stores the last mirrored epoch (LME): epoch 0
            b1      t03-0 … t49-0 (25) stores the last mirrored epoch (LME): none
            b-log   t01-0 … t50-0 (50) leader epoch bumped to 1
            b0      t02-0 … t49-0 (47) appends reset marker 0@1 while stopping
            b0      t02-0 … t23-0 (14) state STOPPING -> STOPPED
            b0      t02-0 … t23-0 (14) is writable
            b0      t01-0, t25-0, t50-0 appends reset marker 2@1 while stopping
            b0      t25-0 … t50-0 (10) state STOPPING -> STOPPED
            b0      t25-0 … t50-0 (10) is writable
            b1      t01-0 … t49-0 (26) state STOPPING -> STOPPED
            b0      t01-0 … t49-0 (26) is writable
  | A/t01-0, t25-0, t50-0  0-1@0  leader a0 in epoch 0
  | B/t01-0, t25-0, t50-0  0-1@0 2:reset@1  leader b0 in epoch 1
  | A/t02-0 … t49-0 (47)  empty  leader a0 in epoch 0
  | B/t02-0 … t49-0 (47)  0:reset@1  leader b0 in epoch 1

t01-0, t25-0, t50-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 2, source log end 2, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
t02-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.1s
  no records lost
t03-0 … t48-0 (45): B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 0.0s
  no records lost
t49-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
