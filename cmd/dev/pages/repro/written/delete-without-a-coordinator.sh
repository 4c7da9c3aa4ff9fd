cleanup
cluster A 9410 1
cluster B 9420 2
create_topic $B __mirror_state --replica-assignment 1 --config cleanup.policy=compact
create_topic $A t
write $A t r1
# --throughput 0 blocks the producer after two records, so its transaction stays open.
bin/kafka-producer-perf-test.sh --topic t --num-records 9 --record-size 1 --throughput 0 --transactional-id tx \
  --transaction-duration-ms 900000 --producer-props bootstrap.servers=$A transaction.timeout.ms=900000 &
echo $! >"$dir/producer.pid"
create_mirror $B m $A topics.include=
mirrors $B --start --mirror m --topics t
await_offset $B t 0 3
await_isr $B t 0 2
halt TERM B1
echo Result:
# Without its coordinator, t cannot leave MIRRORING.
answer B stop mirrors $B --stop --mirror m --topics t
answer B delete mirrors $B --delete --mirror m
start B1
await_isr $B t 0 2
answer B write write $B t new1
records B t
