O3: --protocol first

A group is active on B and has committed offset 5. On A, the group of the same name is reset to 2.
Expected: An active group's offsets are not overwritten. B stays at 5 for three sync intervals.

1. produce p A/t-0 5
      0.1s  a0      t-0 appends 0-4@0 from a producer
            p       t-0 acknowledged at 0-4 by a0
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  empty  leader b0 in epoch 0

2. start t in m
3. until lag B/t-0=0
            b-log   t is asked to start mirroring (mirror m)
      0.2s  b1      t-0 state UNKNOWN -> PREPARING
            b0      t-0 looks up the LME at a1: none
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      t-0 stops fetching at offset 0
            b0      t-0 finishes alignment at offset 0
            b1      t-0 state PREPARING -> MIRRORING
            b0      t-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.4s  b0      t-0 appends 0-4@0 from the source
  | A/t-0  0-4@0  leader a0 in epoch 0
  | B/t-0  0-4@0  leader b0 in epoch 0

4. consume g B/t-0
5. until committed g B/t-0=5
            g       joins its group on B, generation 1
            g       t-0 has no committed offset on B
            g       t-0 consumes 0-4
      5.4s  b1      t-0 offset of group g is set to 5@0 by its consumer

6. reset-offset g A/t-0 to=2
      5.5s  a1      t-0 offset of group g is set to 2@-1 by an admin

7. after 190s describe B/t-0 in m
     3m15s  b-admin t-0 described: desired mirroring, MIRRORING, lag 0, last mirrored epoch -1

