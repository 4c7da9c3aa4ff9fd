C7-recreated: --protocol first --set source-deleted=fail --set stop-from=any --set failed-stop=at-once --set start-topic=create --set repeat-request=error

B mirrors t from A. A deletes t, then gets another topic named t by mirroring C.
Expected: The two topics are never mixed. B keeps its log and fails because its source topic was deleted. A new
start is refused.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | C/t-0  empty  leader c0 in epoch 0

2. produce q C/t-0 7
            c0      t-0 appends 0-6@0 from a producer
            q       t-0 acknowledged at 0-6 by c0
  | C/t-0  0-6@0  leader c0 in epoch 0

3. start t in m
4. until state B/t-0=MIRRORING
5. until leo B/t-0=3
6. until quiet
      0.2s  b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-2@0 from the source
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0-2@0  leader b0 in epoch 0

7. delete-topics t on A
            a-log   t is deleted
            a0      t-0 replica and its log are deleted
            a1      t-0 replica and its log are deleted
  | B/t-0  0-2@0  leader b0 in epoch 0

8. start t in k
9. until state B/t-0=FAILED
            a-log   t is created with 1 partition
            a-log   t is asked to start mirroring (mirror k)
            a0      t-0 state UNKNOWN -> PREPARING
      0.5s  a0      t-0 looks up the LME at c1: none
            a0      t-0 fetches from c0 at offset 0 (source leader epoch 0)
            a0      t-0 stops fetching at offset 0
            a0      t-0 finishes alignment at offset 0
            a0      t-0 state PREPARING -> MIRRORING
      0.6s  a0      t-0 fetches from c0 at offset 0 (source leader epoch 0)
            a0      t-0 appends 0-6@0 from the source
      0.8s  b0      t-0 stops fetching at offset 3
            b1      t-0 state MIRRORING -> FAILED: the source has deleted the topic; no more retries
  | A/t-0  0-6@0  leader a0 in epoch 0
  | C/t-0  0-6@0  leader c0 in epoch 0

10. produce q C/t-0 3
            c0      t-0 appends 7-9@0 from a producer
            q       t-0 acknowledged at 7-9 by c0
  | A/t-0  0-6@0  leader a0 in epoch 0
  | C/t-0  0-9@0  leader c0 in epoch 0

11. recover t in m
12. until attempts B/t-0=-1
            b-log   t is asked to start mirroring (mirror m), recovery request 1
            b1      t-0 state FAILED -> MIRRORING
            a0      t-0 appends 7-9@0 from the source
      1.0s  b0      t-0 stops fetching at offset 3
            b1      t-0 state MIRRORING -> FAILED: the source has deleted the topic; no more retries
  | A/t-0  0-9@0  leader a0 in epoch 0
  | C/t-0  0-9@0  leader c0 in epoch 0

13. after 5s describe B/t-0 in m
      6.0s  b-admin t-0 described: desired mirroring, FAILED (the source has deleted the topic), attempts -1, lag unknown, last mirrored epoch -1

14. stop t in m
15. until state B/t-0=STOPPED
            b-log   t is asked to stop mirroring and fail over (mirror m), recovery request 1
            b1      t-0 state FAILED -> STOPPING
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 3@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | B/t-0  0-2@0 3:reset@1  leader b0 in epoch 1

16. start t in m
            b0      t-0 is writable
            b-admin t request fails: INCONSISTENT_TOPIC_ID

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end unknown, LME 0, the source had deleted the topic
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
