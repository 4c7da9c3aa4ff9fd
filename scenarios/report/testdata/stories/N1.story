N1: --protocol first

B has a mirroring, a paused and a stopped topic in mirror m, and one in no mirror. The operator sends each request for each topic
that it does not fit, also through the wrong mirror.
Expected: Every such request is refused with its own error, and changes nothing. In a mixed request, each topic gets its own result.

1. produce p A/stopped-0 1
      0.1s  a0      stopped-0 appends 0@0 from a producer
            p       stopped-0 acknowledged at 0 by a0
  | A/plain-0, paused-0, running-0  empty  leader a0 in epoch 0
  | B/plain-0, paused-0, running-0  empty  leader b0 in epoch 0
  | A/stopped-0  0@0  leader a0 in epoch 0
  | B/stopped-0  empty  leader b0 in epoch 0
  | A/missing-0  empty  leader a0 in epoch 0

2. start running paused stopped in m
3. until hw B/stopped-0=1
4. until quiet
            b-log   paused, running, stopped is asked to start mirroring (mirror m)
            b0      paused-0 state UNKNOWN -> PREPARING
            b1      running-0, stopped-0 state UNKNOWN -> PREPARING
      0.2s  b0      paused-0, running-0, stopped-0 looks up the LME at a0: none
            b0      paused-0, running-0, stopped-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      paused-0, running-0, stopped-0 stops fetching at offset 0
            b0      paused-0, running-0, stopped-0 finishes alignment at offset 0
            b0      paused-0 state PREPARING -> MIRRORING
            b1      running-0, stopped-0 state PREPARING -> MIRRORING
            b0      paused-0, running-0, stopped-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      stopped-0 appends 0@0 from the source
  | A/stopped-0  0@0  leader a0 in epoch 0
  | B/stopped-0  0@0  leader b0 in epoch 0

5. pause paused in m
      0.9s  b-log   paused is asked to pause mirroring (mirror m)
            b0      paused-0 state MIRRORING -> PAUSING
            b0      paused-0 stops fetching at offset 0
            b0      paused-0 state PAUSING -> PAUSED

6. stop stopped in m
7. until quiet
            b-log   stopped is asked to stop mirroring and fail over (mirror m)
            b1      stopped-0 state MIRRORING -> STOPPING
            b0      stopped-0 stops fetching at offset 1
            b1      stopped-0 stores the last mirrored epoch (LME): epoch 0
            b-log   stopped-0 leader epoch bumped to 1
            b0      stopped-0 appends reset marker 1@1 while stopping
            b1      stopped-0 state STOPPING -> STOPPED
            b0      stopped-0 is writable
  | A/stopped-0  0@0  leader a0 in epoch 0
  | B/stopped-0  0@0 1:reset@1  leader b0 in epoch 1

8. start running paused in m
            b-admin running request fails: TOPIC_ALREADY_IN_CLUSTER_MIRROR
            b-admin paused request fails: MIRROR_TOPIC_NOT_STOPPED

9. start running paused stopped in other
      1.0s  b-admin paused, running, stopped request fails: TOPIC_ALREADY_IN_CLUSTER_MIRROR

11. stop plain missing in m
            b-admin plain request fails: TOPIC_NOT_IN_CLUSTER_MIRROR
            b-admin missing request fails: UNKNOWN_TOPIC_OR_PARTITION

12. stop running paused in other
            b-admin paused, running request fails: TOPIC_NOT_IN_CLUSTER_MIRROR

14. stop stopped in m

15. pause paused stopped plain missing in m
            b-admin paused request fails: MIRROR_TOPIC_ALREADY_PAUSED
            b-admin stopped request fails: MIRROR_TOPIC_BEING_STOPPED
            b-admin plain request fails: TOPIC_NOT_IN_CLUSTER_MIRROR
            b-admin missing request fails: UNKNOWN_TOPIC_OR_PARTITION

16. pause running in other
            b-admin running request fails: TOPIC_NOT_IN_CLUSTER_MIRROR

17. resume running stopped plain missing in m
            b-admin running, stopped request fails: MIRROR_TOPIC_NOT_PAUSED
            b-admin plain request fails: TOPIC_NOT_IN_CLUSTER_MIRROR
            b-admin missing request fails: UNKNOWN_TOPIC_OR_PARTITION

18. resume paused in other
            b-admin paused request fails: TOPIC_NOT_IN_CLUSTER_MIRROR

19. wait 1s

20. start running plain paused in m
22. until state B/plain-0=MIRRORING
23. until quiet
      2.0s  b-log   plain is asked to start mirroring (mirror m)
            b0      plain-0 state UNKNOWN -> PREPARING
            b-admin running request fails: TOPIC_ALREADY_IN_CLUSTER_MIRROR
            b-admin paused request fails: MIRROR_TOPIC_NOT_STOPPED
      2.1s  b0      plain-0 looks up the LME at a0: none
            b0      plain-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      plain-0 stops fetching at offset 0
            b0      plain-0 finishes alignment at offset 0
            b0      plain-0 state PREPARING -> MIRRORING
      2.2s  b0      plain-0 fetches from a0 at offset 0 (source leader epoch 0)

24. pause running stopped plain in m
26. until state B/running-0=PAUSED
27. until state B/plain-0=PAUSED
28. until quiet
      2.7s  b-log   plain, running is asked to pause mirroring (mirror m)
            b0      plain-0 state MIRRORING -> PAUSING
            b1      running-0 state MIRRORING -> PAUSING
            b-admin stopped request fails: MIRROR_TOPIC_BEING_STOPPED
            b0      plain-0, running-0 stops fetching at offset 0
            b0      plain-0 state PAUSING -> PAUSED
            b1      running-0 state PAUSING -> PAUSED

29. resume running paused plain in m
30. until state B/running-0=MIRRORING
31. until state B/paused-0=MIRRORING
32. until state B/plain-0=MIRRORING
            b-log   plain, paused, running is asked to start mirroring (mirror m)
            b0      plain-0, paused-0 state PAUSED -> MIRRORING
            b1      running-0 state PAUSED -> MIRRORING
      2.8s  b0      plain-0, paused-0, running-0 fetches from a0 at offset 0 (source leader epoch 0)

stopped-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 2.4s
  no records lost
