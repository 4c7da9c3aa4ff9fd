C10: --protocol first --set lookup-missing=fail-over-records --set stop-from=any

B and C mirror A. C is stopped after 2 records and takes 4 of its own; B has all 3. A is lost, and the operator
makes C the source of B's mirror.
Expected: With no last mirrored epoch (LME) to go by, the partition fails and keeps its log. Copying from scratch
would silently lose the record that C lacks. To adopt C's history, delete B's copy first.

1. produce p A/t-0 2
      0.1s  a0      t-0 appends 0-1@0 from a producer
            p       t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  empty  leader c0 in epoch 0

2. start t in k
3. until state C/t-0=MIRRORING
4. until leo C/t-0=2
            c-log   t is asked to start mirroring (mirror k)
      0.2s  c1      t-0 state UNKNOWN -> PREPARING
            c0      t-0 looks up the LME at a1: none
            c0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  c0      t-0 stops fetching at offset 0
            c0      t-0 finishes alignment at offset 0
            c1      t-0 state PREPARING -> MIRRORING
            c0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  c0      t-0 appends 0-1@0 from the source
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  0-1@0  high watermark 0  leader c0 in epoch 0
  |      c1: empty

5. stop t in k
6. until state C/t-0=STOPPED
7. until writable C/t-0
            c-log   t is asked to stop mirroring and fail over (mirror k)
            c1      t-0 state MIRRORING -> STOPPING
            c0      t-0 stops fetching at offset 2
            c1      t-0 stores the last mirrored epoch (LME): epoch 0
            c-log   t-0 leader epoch bumped to 1
            c0      t-0 appends reset marker 2@1 while stopping
            c1      t-0 state STOPPING -> STOPPED
            c0      t-0 is writable
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  0-1@0 2:reset@1  leader c0 in epoch 1

8. produce p A/t-0 1
            a0      t-0 appends 2@0 from a producer
            p       t-0 acknowledged at 2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  0-1@0 2:reset@1  leader c0 in epoch 1

9. produce q C/t-0 4
            c0      t-0 appends 3-6@1 from a producer
            q       t-0 acknowledged at 3-6 by c0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  0-1@0 2:reset@1 3-6@1  leader c0 in epoch 1

10. start t in m
11. until state B/t-0=MIRRORING
12. until leo B/t-0=3
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
      0.5s  b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
      0.6s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  high watermark 0  leader b0 in epoch 0
  |      b1: empty
  | C/t-0  0-1@0 2:reset@1 3-6@1  leader c0 in epoch 1

13. fault isolate A
            network partition between cluster A and all other nodes

14. stop t in m
15. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1
  | C/t-0  0-1@0 2:reset@1 3-6@1  leader c0 in epoch 1

16. delete m
            b0      t-0 is writable
            b-log   t leaves mirror m
            b-log   mirror m is deleted
            b0      t-0 is read-only
            b1      t-0 LME in mirror m is deleted
            b1      t-0 state in mirror m is deleted

17. create m from C
            b-log   mirror m from C is created or changed

18. start t in m
19. until state B/t-0=FAILED within 1m or-go-on
      0.7s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at c1: none
            b1      t-0 state PREPARING -> FAILED: the source has no last mirrored position; no more retries

20. wait 1m

21. live
        1m  network is restored between cluster A and all other nodes

t-0: C is the active cluster
  failover A -> C by mirror k: mirrored up to offset 2, source log end 2, LME 0
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 0, undone
  alignment C <- A by mirror k: no LME, so the log is copied from scratch
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 1m
  after: 1 written to the old source after the failover and stored only there
    A 2@0 key=13 value=3, acknowledged
