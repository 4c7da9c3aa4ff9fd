cleanup
cluster A 9410 1
cluster B 9420 1
create_topic $A t
# --throughput 0 blocks the producer after two records, so its transaction stays open.
echo aborted >"$dir/payload"
bin/kafka-producer-perf-test.sh --topic t --num-records 9 --payload-file "$dir/payload" --throughput 0 --transactional-id tx \
  --transaction-duration-ms 900000 --producer-props bootstrap.servers=$A transaction.timeout.ms=900000 >/dev/null &
echo $! >"$dir/producer.pid"
await_offset $A t 0 2
create_mirror $B m $A topics.include=
create_mirror $A back $B topics.include=
mirrors $B --start --mirror m --topics t
await_offset $B t 0 2
# The failover aborts the transaction at offset 2, and appends the reset marker.
mirrors $B --stop --mirror m --topics t
await_state $B t 0 STOPPED
write $B t r1
mirrors $A --start --mirror back --topics t
await_offset $A t 0 5
mirrors $A --stop --mirror back --topics t
await_state $A t 0 STOPPED
echo Result:
records A t
# The restart truncates A to offset 2, and copies the rest again.
mirrors $A --start --mirror back --topics t
await_offset $A t 0 5
records A t
records B t
