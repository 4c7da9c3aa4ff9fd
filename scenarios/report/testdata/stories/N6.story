N6: --protocol first

B pauses one of two topics for three minutes, and the leader of one of its partitions changes. Meanwhile A gets records, a config, an
ACL and a group offset for each topic. Then B resumes the topic, and pauses it again.
Expected: Only the running topic follows A. The paused one stays read-only, and after the resume it catches up without truncating.

1. produce p A/held-0 1
      0.1s  a0      held-0 appends 0@0 from a producer
            p       held-0 acknowledged at 0 by a0
  | A/held-0  0@0  leader a0 in epoch 0
  | B/held-0  empty  leader b0 in epoch 0
  | A/held-1  empty  leader a0 in epoch 0
  | B/held-1  empty  leader b1 in epoch 0
  | A/live-0  empty  leader a0 in epoch 0
  | B/live-0  empty  leader b0 in epoch 0

2. produce p A/held-1 2
            a0      held-1 appends 0-1@0 from a producer
            p       held-1 acknowledged at 0-1 by a0
  | A/held-1  0-1@0  leader a0 in epoch 0
  | B/held-1  empty  leader b1 in epoch 0

3. produce p A/live-0 2
            a0      live-0 appends 0-1@0 from a producer
            p       live-0 acknowledged at 0-1 by a0
  | A/live-0  0-1@0  leader a0 in epoch 0
  | B/live-0  empty  leader b0 in epoch 0

4. acl add topic:held bob write on A
            a-log   ACL topic:held bob write is added

5. start held live in m
6. until acl topic:held bob write on B
7. until same-log A/* B/*
8. until quiet
      0.2s  b-log   held, live is asked to start mirroring (mirror m)
            b0      held-1, live-0 state UNKNOWN -> PREPARING
            b1      held-0 state UNKNOWN -> PREPARING
            b0      held-0, live-0 looks up the LME at a0: none
            b1      held-1 looks up the LME at a0: none
            b0      held-0, live-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      held-1 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      held-0, live-0 stops fetching at offset 0
            b0      held-0, live-0 finishes alignment at offset 0
            b0      live-0 state PREPARING -> MIRRORING
            b1      held-1 stops fetching at offset 0
            b1      held-1 finishes alignment at offset 0
            b1      held-0 state PREPARING -> MIRRORING
            b0      held-1 state PREPARING -> MIRRORING
            b0      held-0, live-0 fetches from a0 at offset 0 (source leader epoch 0)
            b1      held-1 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      live-0 appends 0-1@0 from the source
            b0      held-0 appends 0@0 from the source
            b1      held-1 appends 0-1@0 from the source
     10.1s  b1      mirror m syncs metadata from a0 (controller requests: 1)
            b-log   ACL topic:held bob write is added by mirror m
  | A/held-0  0@0  leader a0 in epoch 0
  | B/held-0  0@0  leader b0 in epoch 0
  | A/held-1  0-1@0  leader a0 in epoch 0
  | B/held-1  0-1@0  leader b1 in epoch 0
  | A/live-0  0-1@0  leader a0 in epoch 0
  | B/live-0  0-1@0  leader b0 in epoch 0

9. pause held in m
10. until state B/held-*=PAUSED
            b-log   held is asked to pause mirroring (mirror m)
            b1      held-0 state MIRRORING -> PAUSING
            b0      held-1 state MIRRORING -> PAUSING
            b0      held-0 stops fetching at offset 1
            b1      held-1 stops fetching at offset 2
            b1      held-0 state PAUSING -> PAUSED
            b0      held-1 state PAUSING -> PAUSED

11. elect B/held-0
            b-log   held-0 elects leader b1 in epoch 1
            b1      held-0 reads its mirror state: PAUSED
            b1      held-0 state PAUSED is stored again
  | A/held-0  0@0  leader a0 in epoch 0
  | B/held-0  0@0  leader b1 in epoch 1

12. wait 150s

13. produce p A/held-0 1
     2m40s  a0      held-0 appends 1@0 from a producer
            p       held-0 acknowledged at 1 by a0
  | A/held-0  0-1@0  leader a0 in epoch 0
  | B/held-0  0@0  leader b1 in epoch 1

14. produce p A/held-1 1
            a0      held-1 appends 2@0 from a producer
            p       held-1 acknowledged at 2 by a0
  | A/held-1  0-2@0  leader a0 in epoch 0
  | B/held-1  0-1@0  leader b1 in epoch 0

15. produce p A/live-0 1
            a0      live-0 appends 2@0 from a producer
            p       live-0 acknowledged at 2 by a0
  | A/live-0  0-2@0  leader a0 in epoch 0
  | B/live-0  0-1@0  leader b0 in epoch 0

16. config held on A retention.ms=86400000
            a-log   held config retention.ms=86400000 is set

17. config live on A retention.ms=86400000
            a-log   live config retention.ms=86400000 is set

18. acl add topic:held alice read on A
            a-log   ACL topic:held alice read is added

19. acl remove topic:held bob write on A
            a-log   ACL topic:held bob write is removed

20. acl add topic:live alice read on A
            a-log   ACL topic:live alice read is added

21. reset-offset g A/held-1 to=1
            a0      held-1 offset of group g is set to 1@-1 by an admin

22. reset-offset g A/live-0 to=1
            a0      live-0 offset of group g is set to 1@-1 by an admin

23. wait 30s
            b0      live-0 appends 2@0 from the source
     2m50s  b-log   live config retention.ms=86400000 is set by mirror m
            b1      mirror m syncs metadata from a0 (controller requests: 2)
            b-log   ACL topic:live alice read is added by mirror m
            b1      live-0 offset of group g is set to 1@-1 by the mirror
  | A/live-0  0-2@0  leader a0 in epoch 0
  | B/live-0  0-2@0  leader b0 in epoch 0

24. produce q B/held-1 1
     3m10s  q       held-1 produce fails: READ_ONLY_TOPIC

25. resume held in m
26. until same-log A/* B/*
27. until config held on B retention.ms=86400000 within 30s
28. until acl topic:held alice read on B within 30s
29. until no-acl topic:held bob write on B within 30s
30. until committed g B/held-1=1 within 30s
31. until quiet
            b-log   held is asked to start mirroring (mirror m)
            b1      held-0 state PAUSED -> MIRRORING
            b0      held-1 state PAUSED -> MIRRORING
            b1      held-1 fetches from a0 at offset 2 (source leader epoch 0)
            b1      held-0 fetches from a0 at offset 1 (source leader epoch 0)
            b1      held-1 appends 2@0 from the source
            b1      held-0 appends 1@0 from the source
     3m20s  b-log   held config retention.ms=86400000 is set by mirror m
            b1      mirror m syncs metadata from a0 (controller requests: 3)
            b-log   ACL topic:held alice read is added by mirror m
            b-log   ACL topic:held bob write is removed by mirror m
            b1      held-1 offset of group g is set to 1@-1 by the mirror
  | A/held-0  0-1@0  leader a0 in epoch 0
  | B/held-0  0-1@0  leader b1 in epoch 1
  | A/held-1  0-2@0  leader a0 in epoch 0
  | B/held-1  0-2@0  leader b1 in epoch 0

32. pause held in m
33. until state B/held-*=PAUSED
            b-log   held is asked to pause mirroring (mirror m)
            b1      held-0 state MIRRORING -> PAUSING
            b0      held-1 state MIRRORING -> PAUSING
            b1      held-0 stops fetching at offset 2
            b1      held-0 state PAUSING -> PAUSED
            b1      held-1 stops fetching at offset 3
            b0      held-1 state PAUSING -> PAUSED

34. produce p A/held-1 1
            a0      held-1 appends 3@0 from a producer
            p       held-1 acknowledged at 3 by a0
  | A/held-1  0-3@0  leader a0 in epoch 0
  | B/held-1  0-2@0  leader b1 in epoch 0

35. produce p A/live-0 1
36. until leo B/live-0=4
            a0      live-0 appends 3@0 from a producer
            p       live-0 acknowledged at 3 by a0
            b0      live-0 appends 3@0 from the source
  | A/live-0  0-3@0  leader a0 in epoch 0
  | B/live-0  0-3@0  high watermark 3  leader b0 in epoch 0
  |      b1: 0-2@0

37. wait 1s
  | A/live-0  0-3@0  leader a0 in epoch 0
  | B/live-0  0-3@0  leader b0 in epoch 0

38. resume held in m
39. until leo B/held-1=4
     3m21s  b-log   held is asked to start mirroring (mirror m)
            b1      held-0 state PAUSED -> MIRRORING
            b0      held-1 state PAUSED -> MIRRORING
            b1      held-0 fetches from a0 at offset 2 (source leader epoch 0)
            b1      held-1 fetches from a0 at offset 3 (source leader epoch 0)
            b1      held-1 appends 3@0 from the source
  | A/held-1  0-3@0  leader a0 in epoch 0
  | B/held-1  0-3@0  leader b1 in epoch 0

