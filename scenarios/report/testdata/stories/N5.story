N5: --protocol first

Partition 1 has a committed transaction, and then three open ones. The oldest of those is not the lowest producer id's, and one has
two batches. After the failover, new producers on B use the same ids.
Expected: The stop aborts all three, or truncates to the first offset of the oldest. The reset marker expires every producer.

1. produce p1 A/t-0 1
      0.1s  a0      t-0 appends 0@0 from a producer
            p1      t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0
  | A/t-1  empty  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

2. produce p1 A/t-1 1 pid=11
            a1      t-1 appends 0@0 from a producer
            p1      t-1 acknowledged at 0 by a1
  | A/t-1  0@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

3. produce p2 A/t-1 1 pid=12
            a1      t-1 appends 1@0 from a producer
            p2      t-1 acknowledged at 1 by a1
  | A/t-1  0-1@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

4. produce p3 A/t-1 1 pid=13
            a1      t-1 appends 2@0 from a producer
            p3      t-1 acknowledged at 2 by a1
  | A/t-1  0-2@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

5. produce x A/t-1 1
            a0      transaction of x is Ongoing, was Empty (producer ID 1, epoch 0, 1 partition)
            a1      t-1 appends 3@0 from a producer (transactional)
            x       t-1 acknowledged at 3 by a1
  | A/t-1  0-3@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

6. commit x
7. until lso A/t-1=5
            x       commits its transaction on A (producer ID 1, epoch 0)
            a0      transaction of x is PrepareCommit, was Ongoing (producer ID 1, epoch 1, 1 partition)
            x       transaction commit succeeds
            a1      t-1 appends commit marker 4@0 from the transaction coordinator
  | A/t-1  0-3@0 4:commit@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

8. produce y A/t-1 1
            a0      transaction of x is CompleteCommit, was PrepareCommit (producer ID 1, epoch 1, 0 partitions)
            a1      transaction of y is Ongoing, was Empty (producer ID 1000, epoch 0, 1 partition)
            a1      t-1 appends 5@0 from a producer (transactional)
            y       t-1 acknowledged at 5 by a1
  | A/t-1  0-3@0 4:commit@0 5@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

9. produce x A/t-1 1
            a0      transaction of x is Ongoing, was CompleteCommit (producer ID 1, epoch 1, 1 partition)
            a1      t-1 appends 6@0 from a producer (transactional)
            x       t-1 acknowledged at 6 by a1
  | A/t-1  0-3@0 4:commit@0 5-6@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

10. produce z A/t-1 1
            a0      transaction of z is Ongoing, was Empty (producer ID 2, epoch 0, 1 partition)
      0.2s  a1      t-1 appends 7@0 from a producer (transactional)
            z       t-1 acknowledged at 7 by a1
  | A/t-1  0-3@0 4:commit@0 5-7@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

11. produce y A/t-1 1
            a1      t-1 appends 8@0 from a producer (transactional)
            y       t-1 acknowledged at 8 by a1
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  empty  leader b1 in epoch 0

12. start t in m
13. until hw B/t-1=9
14. until quiet
            b-log   t is asked to start mirroring (mirror m)
            b1      t-0 state UNKNOWN -> PREPARING
            b0      t-1 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b1      t-1 looks up the LME at a1: none
      0.3s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-1 stops fetching at offset 0
            b1      t-1 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-1 state PREPARING -> MIRRORING
      0.4s  b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      t-1 fetches from a1 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0@0 from the source
            b1      t-1 appends 0-2@0 from the source
            b1      t-1 appends 3@0 from the source (transactional)
            b1      t-1 appends commit marker 4@0 from the source
            b1      t-1 appends 5-8@0 from the source (transactional)
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  0-3@0 4:commit@0 5-8@0  leader b1 in epoch 0

15. stop t in m
16. until writable B/t-*
17. until quiet
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-1 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 1
            b1      t-1 stops fetching at offset 9
            b1      t-0 stores the last mirrored epoch (LME): epoch 0
            b0      t-1 stores the last mirrored epoch (LME): epoch 0
            b-log   t-0, t-1 leader epoch bumped to 1
            b0      t-0 appends reset marker 1@1 while stopping
            b1      t-1 appends abort marker 9@1 while stopping
            b1      t-1 appends abort marker 10@1 while stopping
            b1      t-1 appends abort marker 11@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b1      t-1 appends reset marker 12@1 while stopping
            b0      t-0 is writable
            b0      t-1 state STOPPING -> STOPPED
            b1      t-1 is writable
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0 1:reset@1  leader b0 in epoch 1
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  0-3@0 4:commit@0 5-8@0 9-11:abort@1 12:reset@1  leader b1 in epoch 1

18. produce q1 B/t-1 1 pid=11
            b1      t-1 appends 13@1 from a producer
            q1      t-1 acknowledged at 13 by b1
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  0-3@0 4:commit@0 5-8@0 9-11:abort@1 12:reset@1 13@1  leader b1 in epoch 1

19. produce q2 B/t-1 1 pid=12
            b1      t-1 appends 14@1 from a producer
            q2      t-1 acknowledged at 14 by b1
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  0-3@0 4:commit@0 5-8@0 9-11:abort@1 12:reset@1 13-14@1  leader b1 in epoch 1

20. produce q3 B/t-1 1 pid=13
            b1      t-1 appends 15@1 from a producer
            q3      t-1 acknowledged at 15 by b1
  | A/t-1  0-3@0 4:commit@0 5-8@0  leader a1 in epoch 0
  | B/t-1  0-3@0 4:commit@0 5-8@0 9-11:abort@1 12:reset@1 13-15@1  leader b1 in epoch 1

21. consume r B/t-1 read-committed
22. until read r=7
            r       t-1 consumes 0-15

23. wait 1s

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 1.0s
  no records lost
t-1: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 9, source log end 9, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 1.0s
  no records lost
