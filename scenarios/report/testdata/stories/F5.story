F5: --protocol first --set fetch-above=newest --set alignment-wait=isr-or-all

a0 is elected uncleanly without a record of epoch 1, and B follows it in epoch 2. B is promoted and takes 2 records.
Then a1, which has the old record, is elected uncleanly as epoch 3 and takes 6. A fails back.
Expected: LME truncation and fetch truncation together converge the logs. The first removes the 6 records and the
second the record of epoch 1. A waits for a0 because the topic supports unclean elections.

1. produce p A/t-0 1
2. until quiet
      0.1s  a0      t-0 appends 0@0 from a producer
            p       t-0 acknowledged at 0 by a0
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

3. start t in B/m
4. until lag B/t-0=0
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 appends 0@0 from the source
  | A/t-0  0@0  leader a0 in epoch 0
  | B/t-0  0@0  leader b0 in epoch 0

5. elect A/t-0 to=a1
6. until quiet
            a-log   t-0 elects leader a1 in epoch 1
  | A/t-0  0@0  leader a1 in epoch 1
  | B/t-0  0@0  leader b0 in epoch 0

7. fault cut a0>a1
            network partition from a0 to a1
      0.5s  b0      t-0 fetches from a1 at offset 1 (source leader epoch 1)

8. after 1s produce p A/t-0 1
9. until isr A/t-0=1
10. until leo B/t-0=2
11. until quiet within 1s or-go-on
      1.4s  a1      t-0 appends 1@1 from a producer
     10.2s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 1 (2 times)
            b-log   t-0 leader epoch bumped to 1
            b1      t-0 state EPOCH_FENCING -> MIRRORING
     10.3s  b0      t-0 fetches from a1 at offset 1 (source leader epoch 1)
     44.3s  a-log   t-0 ISR is [a1]
            p       t-0 acknowledged at 1 by a1
     44.4s  b0      t-0 appends 1@1 from the source
  | A/t-0  0@0 1@1  leader a1 in epoch 1
  |      a0: 0@0
  | B/t-0  0@0 1@1  leader b0 in epoch 1

12. elect A/t-0 to=a0 unclean
            a-log   t-0 elects leader a0 in epoch 2 (unclean election)
            a0      t-0 reports divergence to a1: epoch 0 ends at offset 1
  | A/t-0  0@0  leader a0 in epoch 2
  |      a1: 0@0 1@1
  | B/t-0  0@0 1@1  leader b0 in epoch 1

13. fault crash a1
            a1      crashes

14. produce x A/t-0 2
17. until leo B/t-0=3
18. until lag B/t-0=0
            a0      t-0 appends 1-2@2 from a producer
            x       t-0 acknowledged at 1-2 by a0
     46.4s  b0      t-0 fetches from a0 at offset 2 (source leader epoch 2)
            a0      t-0 reports divergence to b0: epoch 0 ends at offset 1
            b0      t-0 truncates from offset 2 to 1 (diverging epoch)
            b0      t-0 reports divergence to b1: epoch 0 ends at offset 1
            b1      t-0 truncates from offset 2 to 1 (diverging epoch)
     46.5s  b1      t-0 state MIRRORING -> EPOCH_FENCING
            b0      t-0 stops fetching at offset 1 (2 times)
     48.5s  b-log   t-0 leader epoch bumped to 2
            b1      t-0 state EPOCH_FENCING -> MIRRORING
     50.6s  b0      t-0 fetches from a0 at offset 1 (source leader epoch 2)
            b0      t-0 appends 1-2@2 from the source
  | A/t-0  0@0 1-2@2  leader a0 in epoch 2
  |      a1: 0@0 1@1
  | B/t-0  0@0 1-2@2  leader b0 in epoch 2

19. wait 1s

20. stop t in B/m
21. until state B/t-0=STOPPED
     51.6s  b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state MIRRORING -> STOPPING
            b0      t-0 stops fetching at offset 3
            b1      t-0 stores the last mirrored epoch (LME): epoch 2
            b-log   t-0 leader epoch bumped to 3
            b0      t-0 appends reset marker 3@3 while stopping
            b1      t-0 state STOPPING -> STOPPED
  | A/t-0  0@0 1-2@2  leader a0 in epoch 2
  |      a1: 0@0 1@1
  | B/t-0  0@0 1-2@2 3:reset@3  leader b0 in epoch 3

22. wait 1s
            b0      t-0 is writable

23. produce q B/t-0 2
     52.6s  b0      t-0 appends 4-5@3 from a producer
            q       t-0 acknowledged at 4-5 by b0
  | A/t-0  0@0 1-2@2  leader a0 in epoch 2
  |      a1: 0@0 1@1
  | B/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader b0 in epoch 3

24. fault heal a1
            network is restored from a0 to a1
            a1      restarts (incarnation 2)

25. fault cut a0>a1
            network partition from a0 to a1
     53.0s  a-log   a1 is fenced (2 times)
            a-log   __mirror_state-0 has no leader in epoch 1; eligible: [a1]
     54.6s  a0      t-0 reports divergence to a1: epoch 0 ends at offset 1 (4 times)
            a-log   a1 is unfenced
            a-log   __mirror_state-0 elects leader a1 in epoch 2

26. after 10s elect A/t-0 to=a1 unclean
      1m2s  a-log   t-0 elects leader a1 in epoch 3 (unclean election)
  | A/t-0  0@0 1@1  leader a1 in epoch 3
  |      a0: 0@0 1-2@2
  | B/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader b0 in epoch 3

27. fault crash a0
            a0      crashes

28. produce y A/t-0 6
            a1      t-0 appends 2-7@3 from a producer
            y       t-0 acknowledged at 2-7 by a1
  | A/t-0  0@0 1@1 2-7@3  leader a1 in epoch 3
  |      a0: 0@0 1-2@2
  | B/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader b0 in epoch 3

29. start t in A/m
30. until state A/t-0=PREPARING
            a-log   t is asked to start mirroring (mirror m)
            a1      t-0 state UNKNOWN -> PREPARING
            a1      t-0 looks up the LME at b1: epoch 2
            a1      t-0 truncates from offset 8 to 2 (alignment to the LME)
  | A/t-0  0@0 1@1  leader a1 in epoch 3
  |      a0: 0@0 1-2@2
  | B/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader b0 in epoch 3

31. after 5s describe A/t-0 in A/m
      1m7s  a-admin t-0 described: desired mirroring, PREPARING, lag unknown, last mirrored epoch -1

32. fault heal a0
            network is restored from a0 to a1
            a0      restarts (incarnation 2)

33. fault heal a0>a1
34. until state A/t-0=MIRRORING
35. until lag A/t-0=0
36. until quiet
     1m11s  a-log   a0 is fenced (2 times)
            a1      t-0 reports divergence to a0: epoch 1 ends at offset 2
            a-log   a0 is unfenced
            a0      t-0 truncates from offset 3 to 1 (diverging epoch)
            a1      t-0 finishes alignment at offset 2
            a1      t-0 state PREPARING -> MIRRORING
            a-log   t-0 ISR is [a0 a1]
            a1      t-0 fetches from b0 at offset 2 (source leader epoch 3)
            b0      t-0 reports divergence to a1: epoch 0 ends at offset 1
            a1      t-0 state MIRRORING -> ULE_RECOVERY
            a1      t-0 stops fetching at offset 2
            a1      t-0 truncates from offset 2 to 1 (diverging epoch)
            a1      t-0 reports divergence to a0: epoch 0 ends at offset 1
            a0      t-0 truncates from offset 2 to 1 (diverging epoch)
            a1      t-0 state ULE_RECOVERY -> MIRRORING
            a1      t-0 fetches from b0 at offset 1 (source leader epoch 3)
            a1      t-0 appends 1-2@2 from the source
            a1      t-0 appends reset marker 3@3 from the source
            a1      t-0 appends 4-5@3 from the source
  | A/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader a1 in epoch 3
  | B/t-0  0@0 1-2@2 3:reset@3 4-5@3  leader b0 in epoch 3

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 3, source log end 3, LME 2
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  alignment A <- B by mirror m: LME 2
  both clusters were writable for 11.1s
  discarded: 6 truncated during alignment and missing from the new source
    A 2@3 key=11 value=1, acknowledged
    A 3@3 key=11 value=2, acknowledged
    A 4@3 key=11 value=3, acknowledged
    A 5@3 key=11 value=4, acknowledged
    A 6@3 key=11 value=5, acknowledged
    A 7@3 key=11 value=6, acknowledged
  outside the fault model: 1 removed by an unclean election or a power loss on the whole ISR
    A 1@1 key=9 value=2, acknowledged
  followed: 2 truncated from the destination to match the source
    A 1@1 key=9 value=2, acknowledged
    B 1@1 key=9 value=2, acknowledged
