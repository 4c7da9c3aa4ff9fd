O4: --protocol first

A group on A has offsets for three topics. On B the first is mirrored, the second is stopped, and the third is
local.
Expected: Offsets are synced only for topics that are being mirrored.

1. start t u in m
2. until state B/u-0=MIRRORING
      0.1s  b-log   t, u is asked to start mirroring (mirror m)
            b0      u-0 state UNKNOWN -> PREPARING
            b1      t-0 state UNKNOWN -> PREPARING
      0.2s  b0      t-0, u-0 looks up the LME at a1: none
            b0      t-0, u-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      u-0 stops fetching at offset 0
            b0      u-0 finishes alignment at offset 0
            b0      u-0 state PREPARING -> MIRRORING
  | A/t-0, u-0, v-0  empty  leader a0 in epoch 0
  | B/t-0, u-0, v-0  empty  leader b0 in epoch 0

3. stop u in m
4. until state B/u-0=STOPPED
            b-log   u is asked to stop mirroring and fail over (mirror m)
            b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b0      u-0 state MIRRORING -> STOPPING
            b1      t-0 state PREPARING -> MIRRORING
            b0      u-0 stops fetching at offset 0
            b0      u-0 stores the last mirrored epoch (LME): none
            b-log   u-0 leader epoch bumped to 1
            b0      u-0 appends reset marker 0@1 while stopping
            b0      u-0 state STOPPING -> STOPPED
            b0      u-0 is writable
  | A/u-0  empty  leader a0 in epoch 0
  | B/u-0  0:reset@1  leader b0 in epoch 1

5. produce p A/t-0 2
            a0      t-0 appends 0-1@0 from a producer
            p       t-0 acknowledged at 0-1 by a0
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

6. produce p A/u-0 2
            a0      u-0 appends 0-1@0 from a producer
            p       u-0 acknowledged at 0-1 by a0
  | A/u-0  0-1@0  leader a0 in epoch 0
  | B/u-0  0:reset@1  leader b0 in epoch 1

7. produce p A/v-0 2
            a0      v-0 appends 0-1@0 from a producer
            p       v-0 acknowledged at 0-1 by a0
  | A/v-0  0-1@0  leader a0 in epoch 0
  | B/v-0  empty  leader b0 in epoch 0

8. consume g A/t-0

9. consume g A/u-0

10. consume g A/v-0
11. until committed g A/t-0=2
12. until committed g A/u-0=2
13. until committed g A/v-0=2
14. until committed g B/t-0=2
            g       joins its group on A, generation 1
            g       t-0, u-0, v-0 has no committed offset on A
            g       t-0, u-0, v-0 consumes 0-1
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      t-0 appends 0-1@0 from the source
      5.3s  a1      t-0, u-0, v-0 offset of group g is set to 2@0 by its consumer
        1m  b1      t-0 offset of group g is set to 2@0 by the mirror
  | A/t-0  0-1@0  leader a0 in epoch 0
  | B/t-0  0-1@0  leader b0 in epoch 0

15. after 130s describe B/t-0 in m
     3m10s  b-admin t-0 described: desired mirroring, MIRRORING, lag 0, last mirrored epoch -1

u-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 0, source log end 0, LME -1
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 3m9s
  after: 2 written to the old source after the failover and stored only there
    A 0@0 key=9 value=3, acknowledged
    A 1@0 key=9 value=4, acknowledged
