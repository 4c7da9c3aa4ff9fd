C2: --protocol first

A grants access to orders and to a group, then revokes one grant while B mirrors. B has grants of its own.
Expected: Included ACLs are added and removed to match the source. ACLs on mirrors, ACLs outside the include list
and those of a paused topic are untouched. A sync with nothing to change writes nothing.

1. acl add topic:orders alice read on A
      0.1s  a-log   ACL topic:orders alice read is added
  | A/users-0, orders-0  empty  leader a0 in epoch 0
  | B/users-0, orders-0  empty  leader b0 in epoch 0

2. acl add topic:orders bob write deny on A
            a-log   ACL topic:orders bob write deny is added

3. acl add topic:users alice read on A
            a-log   ACL topic:users alice read is added

4. acl add mirror:m alice alter on A
            a-log   ACL mirror:m alice alter is added

5. acl add topic:orders carol all on B
            b-log   ACL topic:orders carol all is added

6. acl add mirror:m carol alter on B
            b-log   ACL mirror:m carol alter is added

7. start orders users in m
8. until acl topic:orders alice read on B within 10s
9. until no-acl topic:orders carol all on B within 10s
      0.2s  b-log   users, orders is asked to start mirroring (mirror m)
            b0      users-0 state UNKNOWN -> PREPARING
            b1      orders-0 state UNKNOWN -> PREPARING
            b0      users-0, orders-0 looks up the LME at a1: none
            b0      users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      0.3s  b0      users-0, orders-0 stops fetching at offset 0
            b0      users-0, orders-0 finishes alignment at offset 0
            b0      users-0 state PREPARING -> MIRRORING
            b1      orders-0 state PREPARING -> MIRRORING
            b0      users-0, orders-0 fetches from a0 at offset 0 (source leader epoch 0)
      5.1s  b1      mirror m syncs metadata from a1 (controller requests: 2)
            b-log   ACL topic:orders alice read is added by mirror m
            b-log   ACL topic:orders bob write deny is added by mirror m
            b-log   ACL topic:orders carol all is removed by mirror m

10. acl remove topic:orders alice read on A
11. until no-acl topic:orders alice read on B within 10s
12. until passes m=4
            a-log   ACL topic:orders alice read is removed
     10.1s  b1      mirror m syncs metadata from a0 (controller requests: 1)
            b-log   ACL topic:orders alice read is removed by mirror m

13. pause orders in m
14. until state B/orders-0=PAUSED
     20.1s  b-log   orders is asked to pause mirroring (mirror m)
            b1      orders-0 state MIRRORING -> PAUSING
            b0      orders-0 stops fetching at offset 0
            b1      orders-0 state PAUSING -> PAUSED

15. acl remove topic:orders bob write deny on A
            a-log   ACL topic:orders bob write deny is removed

16. after 20s produce p A/orders-0 1
     40.1s  a0      orders-0 appends 0@0 from a producer
            p       orders-0 acknowledged at 0 by a0
  | A/orders-0  0@0  leader a0 in epoch 0
  | B/orders-0  empty  leader b0 in epoch 0

17. resume orders in m
18. until no-acl topic:orders bob write deny on B within 10s
            b-log   orders is asked to start mirroring (mirror m)
            b1      orders-0 state PAUSED -> MIRRORING
     40.2s  b0      orders-0 fetches from a0 at offset 0 (source leader epoch 0)
            b0      orders-0 appends 0@0 from the source
     45.1s  b1      mirror m syncs metadata from a1 (controller requests: 1)
            b-log   ACL topic:orders bob write deny is removed by mirror m
  | A/orders-0  0@0  leader a0 in epoch 0
  | B/orders-0  0@0  leader b0 in epoch 0

