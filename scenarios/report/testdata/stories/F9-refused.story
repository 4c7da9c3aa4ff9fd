F9-refused: --protocol first --set stop-from=mirroring --set source-deleted=fail

Like F9, but a stop is accepted only in MIRRORING.
Expected: Each topic gets its own result. orders is stopped; users and logs are refused with a reason and keep their
state.

1. produce p A/orders-0 1
      0.1s  a0      orders-0 appends 0@0 from a producer
            p       orders-0 acknowledged at 0 by a0
  | A/orders-0  0@0  leader a0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0
  | A/logs-0, users-0  empty  leader a0 in epoch 0
  | B/logs-0, users-0  empty  leader b0 in epoch 0

2. produce p A/users-0 2
            a0      users-0 appends 0-1@0 from a producer
            p       users-0 acknowledged at 0-1 by a0
  | A/users-0  0-1@0  leader a0 in epoch 0
  | B/users-0  empty  leader b0 in epoch 0

3. produce p A/logs-0 3
            a0      logs-0 appends 0-2@0 from a producer
            p       logs-0 acknowledged at 0-2 by a0
  | A/logs-0  0-2@0  leader a0 in epoch 0
  | B/logs-0  empty  leader b0 in epoch 0

4. start orders users logs in m
5. until lag B/orders-0=0
6. until lag B/users-0=0
7. until lag B/logs-0=0
8. until quiet
      0.2s  b-log   logs, users, orders is asked to start mirroring (mirror m)
            b0      users-0 state UNKNOWN -> PREPARING
            b1      logs-0, orders-0 state UNKNOWN -> PREPARING
            b0      logs-0, users-0, orders-0 looks up the LME at a1: none
            b0      logs-0, users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      logs-0, users-0, orders-0 stops fetching at offset 0
            b0      logs-0, users-0, orders-0 finishes alignment at offset 0
            b0      users-0 state PREPARING -> MIRRORING
            b1      logs-0, orders-0 state PREPARING -> MIRRORING
            b0      logs-0, users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      users-0 appends 0-1@0 from the source
            b0      logs-0, orders-0 appends 0@0 from the source
            b0      logs-0 appends 1-2@0 from the source
  | A/orders-0  0@0  leader a0 in epoch 0
  | B/orders-0  0@0  leader b0 in epoch 0
  | A/users-0  0-1@0  leader a0 in epoch 0
  | B/users-0  0-1@0  leader b0 in epoch 0
  | A/logs-0  0-2@0  leader a0 in epoch 0
  | B/logs-0  0-2@0  leader b0 in epoch 0

9. pause users in m
10. until state B/users-0=PAUSED
            b-log   users is asked to pause mirroring (mirror m)
            b0      users-0 state MIRRORING -> PAUSING
            b0      users-0 stops fetching at offset 2
            b0      users-0 state PAUSING -> PAUSED

11. delete-topics logs on A
12. until state B/logs-0=FAILED
            a-log   logs is deleted
            a0      logs-0 replica and its log are deleted
            a1      logs-0 replica and its log are deleted
      0.8s  b0      logs-0 stops fetching at offset 3
            b1      logs-0 state MIRRORING -> FAILED: the source has deleted the topic; no more retries
  | B/logs-0  0-2@0  leader b0 in epoch 0

13. stop orders users logs in m
15. until state B/orders-0=STOPPED
            b-log   orders is asked to stop mirroring and fail over (mirror m)
            b1      orders-0 state MIRRORING -> STOPPING
            b-admin users request fails: MIRROR_TOPIC_ALREADY_PAUSED
            b-admin logs request fails: INVALID_CLUSTER_MIRROR_STATE
            b0      orders-0 stops fetching at offset 1
            b1      orders-0 stores the last mirrored epoch (LME): epoch 0
            b-log   orders-0 leader epoch bumped to 1
            b0      orders-0 appends reset marker 1@1 while stopping
            b1      orders-0 state STOPPING -> STOPPED
  | A/orders-0  0@0  leader a0 in epoch 0
  | B/orders-0  0@0 1:reset@1  leader b0 in epoch 1

16. wait 30s
            b0      orders-0 is writable

orders-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 2m29s
  no records lost
logs-0: no failover completed
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  topic-deleted: 3 deleted with the topic
    A 0@0 key=9 value=4, acknowledged
    A 1@0 key=9 value=5, acknowledged
    A 2@0 key=9 value=6, acknowledged
