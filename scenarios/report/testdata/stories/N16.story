N16: --protocol first

Three mirrors into B include old-.*, and two of them have the same source. The operator stops that pattern in m only. B also has a
local topic that matches, and m has topics that do not: one with a similar name, one started by name, and a paused one.
Expected: Only m's matching topics stop, and only the entry that equals the pattern leaves m's include list. The other mirrors keep
their lists and topics, and still discover new topics that match. The option pattern-stop decides whether a paused match stops.

1. produce p A/old-1-0 1
      0.1s  a0      old-1-0 appends 0@0 from a producer
            p       old-1-0 acknowledged at 0 by a0
  | A/old-1-0  0@0  leader a0 in epoch 0
  | B/old-1-0  empty  leader b0 in epoch 0
  | A/held-0 … old-held-0 (6)  empty  leader a0 in epoch 0
  | B/held-0 … old-held-0 (6)  empty  leader b0 in epoch 0
  | B/old-local-0  empty  leader b0 in epoch 0
  | B/old-c-0  empty  leader b0 in epoch 0
  | C/old-c-0  empty  leader c0 in epoch 0

2. produce p A/old-2-0 1
            a0      old-2-0 appends 0@0 from a producer
            p       old-2-0 acknowledged at 0 by a0
  | A/old-2-0  0@0  leader a0 in epoch 0
  | B/old-2-0  empty  leader b0 in epoch 0

3. start named held in m
4. until hw B/old-1-0=1
5. until hw B/old-2-0=1
6. until state B/old-x-0=MIRRORING
7. until state B/old-c-0=MIRRORING
8. until quiet
            b-log   held, named is asked to start mirroring (mirror m)
            b0      held-0 … old-held-0 (8) state UNKNOWN -> PREPARING
      0.2s  b0      held-0 … old-held-0 (7) looks up the LME at a0: none
            b0      held-0, named-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      held-0, named-0 stops fetching at offset 0
            b0      held-0, named-0 finishes alignment at offset 0
            b0      held-0, named-0 state PREPARING -> MIRRORING
            b0      held-0 … old-held-0 (7) fetches from a0 at offset 0 (source leader epoch 0)
      5.0s  b0      mirror same-source syncs metadata from a0 (controller requests: 1)
            b0      mirror other-source syncs metadata from c0 (controller requests: 1)
            b-log   old-x is asked to start mirroring (mirror same-source) by topic discovery
            b-log   old-1 … old-held (4) is asked to start mirroring (mirror m) by topic discovery
            b-log   old-c is asked to start mirroring (mirror other-source) by topic discovery
      5.1s  b0      old-c-0 looks up the LME at c0: none
            b0      mirror m syncs metadata from a0 (controller requests: 1)
            b0      old-c-0 fetches from c0 at offset 0 (source leader epoch 0)
      5.2s  b0      old-1-0 … old-held-0 (6) stops fetching at offset 0
            b0      old-1-0 … old-held-0 (6) finishes alignment at offset 0
            b0      old-1-0 … old-held-0 (6) state PREPARING -> MIRRORING
            b0      old-1-0 … old-held-0 (5) fetches from a0 at offset 0 (source leader epoch 0)
            b0      old-c-0 fetches from c0 at offset 0 (source leader epoch 0)
            b0      old-1-0, old-2-0 appends 0@0 from the source
  | A/old-1-0, old-2-0  0@0  leader a0 in epoch 0
  | B/old-1-0, old-2-0  0@0  leader b0 in epoch 0

9. pause held old-held in m
10. until state B/held-0=PAUSED
11. until state B/old-held-0=PAUSED
      5.7s  b-log   held, old-held is asked to pause mirroring (mirror m)
            b0      held-0, old-held-0 state MIRRORING -> PAUSING
            b0      held-0, old-held-0 stops fetching at offset 0
            b0      held-0, old-held-0 state PAUSING -> PAUSED

12. stop in m pattern=old-.*
13. until writable B/old-1-0
14. until writable B/old-2-0
            b-log   mirror m from A is created or changed
            b-log   old-1, old-2 is asked to stop mirroring and fail over (mirror m)
            b0      old-1-0, old-2-0 state MIRRORING -> STOPPING
            b0      old-1-0, old-2-0 stops fetching at offset 1
            b0      old-1-0, old-2-0 stores the last mirrored epoch (LME): epoch 0
            b-log   old-1-0, old-2-0 leader epoch bumped to 1
      5.8s  b0      old-1-0, old-2-0 appends reset marker 1@1 while stopping
            b0      old-1-0, old-2-0 state STOPPING -> STOPPED
            b0      old-1-0, old-2-0 is writable
  | A/old-1-0, old-2-0  0@0  leader a0 in epoch 0
  | B/old-1-0, old-2-0  0@0 1:reset@1  leader b0 in epoch 1

15. wait 20s

16. produce p A/gold-1-0 2
     25.8s  a0      gold-1-0 appends 0-1@0 from a producer
            p       gold-1-0 acknowledged at 0-1 by a0
  | A/gold-1-0  0-1@0  leader a0 in epoch 0
  | B/gold-1-0  empty  leader b0 in epoch 0

17. produce p A/named-0 2
            a0      named-0 appends 0-1@0 from a producer
            p       named-0 acknowledged at 0-1 by a0
  | A/named-0  0-1@0  leader a0 in epoch 0
  | B/named-0  empty  leader b0 in epoch 0

18. produce p A/old-x-0 2
            a0      old-x-0 appends 0-1@0 from a producer
            p       old-x-0 acknowledged at 0-1 by a0
  | A/old-x-0  0-1@0  leader a0 in epoch 0
  | B/old-x-0  empty  leader b0 in epoch 0

19. produce r C/old-c-0 2
            c0      old-c-0 appends 0-1@0 from a producer
            r       old-c-0 acknowledged at 0-1 by c0
  | B/old-c-0  empty  leader b0 in epoch 0
  | C/old-c-0  0-1@0  leader c0 in epoch 0

20. produce q B/old-local-0 2
21. until quiet
22. until same-log A/gold-1-0 B/gold-1-0
23. until same-log A/named-0 B/named-0
24. until same-log A/old-x-0 B/old-x-0
25. until same-log C/old-c-0 B/old-c-0
            b0      old-local-0 appends 0-1@0 from a producer
            q       old-local-0 acknowledged at 0-1 by b0
            b0      named-0 … gold-1-0 (4) appends 0@0 from the source
            b0      named-0 … gold-1-0 (4) appends 1@0 from the source
  | A/named-0, old-x-0, gold-1-0  0-1@0  leader a0 in epoch 0
  | B/named-0, old-x-0, gold-1-0  0-1@0  leader b0 in epoch 0
  | B/old-local-0  0-1@0  leader b0 in epoch 0
  | B/old-c-0  0-1@0  leader b0 in epoch 0
  | C/old-c-0  0-1@0  leader c0 in epoch 0

26. create-topics old-new on C
27. until state B/old-new-0=MIRRORING within 1m
            c-log   old-new is created with 1 partition
     30.0s  b-log   old-new is created with 1 partition
            b-log   old-new is asked to start mirroring (mirror other-source) by topic discovery
            b0      old-new-0 state UNKNOWN -> PREPARING
     30.1s  b0      old-new-0 looks up the LME at c0: none
            b0      mirror other-source syncs metadata from c0 (controller requests: 1)
            b0      old-new-0 fetches from c0 at offset 0 (source leader epoch 0)
     30.2s  b0      old-new-0 stops fetching at offset 0
            b0      old-new-0 finishes alignment at offset 0
            b0      old-new-0 state PREPARING -> MIRRORING
            b0      old-new-0 fetches from c0 at offset 0 (source leader epoch 0)
  | B/old-new-0  empty  leader b0 in epoch 0
  | C/old-new-0  empty  leader c0 in epoch 0

old-1-0, old-2-0: B is the active cluster
  failover A -> B by mirror m: mirrored up to offset 1, source log end 1, LME 0
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  both clusters were writable for 25.0s
  no records lost
gold-1-0, old-held-0: left behind on A, although the pattern of a stopped mirror covers it
  alignment B <- A by mirror m: no LME, so the log is copied from scratch
  no records lost
