S6: --protocol first --set stop-from=any

The link to A fails right after a start, leaving B in PREPARING. The operator stops the topic.
Expected: The stop completes without the source. The reset marker is the first batch in B's log.

1. produce p A/t-0 3
      0.1s  a0      t-0 appends 0-2@0 from a producer
            p       t-0 acknowledged at 0-2 by a0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. fault cut A>B at-point state.stored

3. start t in m
4. until state B/t-0=PREPARING
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING

5. stop t in m
6. until state B/t-0=STOPPED within 5s
            network partition from cluster A to cluster B
            b-log   t is asked to stop mirroring and fail over (mirror m)
            b1      t-0 state PREPARING -> STOPPING
            b-log   t-0 leader epoch bumped to 1
            b0      t-0 appends reset marker 0@1 while stopping
            b1      t-0 state STOPPING -> STOPPED
            b0      t-0 is writable
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0:reset@1  leader b0 in epoch 1

7. after 1s produce q B/t-0 1
8. until quiet
      1.2s  b0      t-0 appends 1@1 from a producer
            q       t-0 acknowledged at 1 by b0
  | A/t-0  0-2@0  leader a0 in epoch 0
  | B/t-0  0:reset@1 1@1  leader b0 in epoch 1

9. live within 5m
            network is restored from cluster A to cluster B

t-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 3, LME -1
  both clusters were writable for 1.0s
  lost: 3 not yet mirrored when the failover began
    A 0@0 key=9 value=1, acknowledged
    A 1@0 key=9 value=2, acknowledged
    A 2@0 key=9 value=3, acknowledged
