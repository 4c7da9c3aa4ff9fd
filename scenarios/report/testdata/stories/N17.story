N17: --protocol first

A mirror filters groups, configs and ACLs, and its group and ACL filters also contain old-.*. The operator stops that topic pattern.
Then A gets group offsets, configs and ACLs on both sides of each filter.
Expected: Those filters are unchanged, so B copies only what they select. The default exclude entry for internal topics stays.

1. produce p A/old-1-0 1
      0.1s  a0      old-1-0 appends 0@0 from a producer
            p       old-1-0 acknowledged at 0 by a0
  | A/old-1-0  0@0  leader a0 in epoch 0
  | B/old-1-0  empty  leader b0 in epoch 0
  | A/t-0  empty  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. produce p A/t-0 2
3. until same-log A/* B/*
4. until quiet
            a0      t-0 appends 0-1@0 from a producer
            p       t-0 acknowledged at 0-1 by a0
      5.0s  b0      mirror m syncs metadata from a0 (controller requests: 1)
            b-log   t, old-1 is asked to start mirroring (mirror m) by topic discovery
            b0      t-0, old-1-0 state UNKNOWN -> PREPARING
      5.1s  b0      t-0, old-1-0 looks up the LME at a0: none
            b0      t-0, old-1-0 fetches from a0 at offset 0 (source leader epoch 0)
      5.2s  b0      t-0, old-1-0 stops fetching at offset 0
            b0      t-0, old-1-0 finishes alignment at offset 0
            b0      t-0, old-1-0 state PREPARING -> MIRRORING
            b0      t-0, old-1-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0, old-1-0 appends 0@0 from the source
            b0      t-0 appends 1@0 from the source
  | A/old-1-0  0@0  leader a0 in epoch 0
  | B/old-1-0  0@0  leader b0 in epoch 0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 0

5. config m on B exclude=
            b-log   the new mirror.topics.exclude of mirror m allows topic old-1
            b-log   the new mirror.topics.exclude of mirror m allows topic t

6. stop in m pattern=old-.*
7. until writable B/old-1-0
            b-log   mirror m from A is created or changed
            b-log   old-1 is asked to stop mirroring and fail over (mirror m)
            b0      old-1-0 state MIRRORING -> STOPPING
            b0      old-1-0 stops fetching at offset 1
            b0      old-1-0 stores the last mirrored epoch (LME): epoch 0
            b-log   old-1-0 leader epoch bumped to 1
            b0      old-1-0 appends reset marker 1@1 while stopping
            b0      old-1-0 state STOPPING -> STOPPED
            b0      old-1-0 is writable
  | A/old-1-0  0@0  leader a0 in epoch 0
  | B/old-1-0  0@0 1:reset@1  leader b0 in epoch 1

8. reset-offset old-test A/t-0 to=1
            a0      t-0 offset of group old-test is set to 1@-1 by an admin

9. reset-offset other A/t-0 to=1
            a0      t-0 offset of group other is set to 1@-1 by an admin

10. reset-offset old-app A/t-0 to=1
      5.3s  a0      t-0 offset of group old-app is set to 1@-1 by an admin

11. config t on A retention.bytes=1000000
            a-log   t config retention.bytes=1000000 is set

12. config t on A retention.ms=86400000
            a-log   t config retention.ms=86400000 is set

13. acl add group:other alice read on A
            a-log   ACL group:other alice read is added

14. acl add group:old-app alice read on A
            a-log   ACL group:old-app alice read is added

15. acl add topic:t alice read on A
16. until committed old-app B/t-0=1 within 1m
17. until config t on B retention.ms=86400000 within 1m
18. until acl group:old-app alice read on B within 1m
19. until acl topic:t alice read on B within 1m
            a-log   ACL topic:t alice read is added
     10.1s  b-log   t config retention.ms=86400000 is set by mirror m
            b0      mirror m syncs metadata from a0 (controller requests: 2)
            b-log   ACL topic:t alice read is added by mirror m
            b-log   ACL group:old-app alice read is added by mirror m
     10.2s  b0      t-0 offset of group old-app is set to 1@-1 by the mirror

20. wait 20s

old-1-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 24.9s
  no records lost
t-0: left behind on A, although the pattern of a stopped mirror covers it
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
