cleanup
cluster A 9410 1
cluster B 9420 1
cluster C 9430 1 broker.session.timeout.ms=600000
create_topic $B t
create_mirror $B m $A topics.include=
create_mirror $C n $B topics.include=
create_mirror $A out $B topics.include=
mirrors $A --start --mirror out --topics t
await_state $A t 0 MIRRORING
mirrors $A --stop --mirror out --topics t
await_state $A t 0 STOPPED
write $B t r1 r2 r3
echo '{"partitions": [{"topic": "t", "partition": 0, "offset": -1}]}' >"$dir/delete.json"
bin/kafka-delete-records.sh --bootstrap-server $B --offset-json-file "$dir/delete.json"
# This start meets trimmed-topic-fails, and needs a recovery.
mirrors $C --start --mirror n --topics t
await NonRetryable mirrors $C --describe --failed
mirrors $C --recover --mirror n --topics t
await_state $C t 0 MIRRORING
kill -STOP $(cat "$dir/C0.pid") # stands for a network partition between B and C
mirrors $B --start --mirror m --topics t
await_state $B t 0 MIRRORING
sleep 10
mirrors $B --stop --mirror m --topics t
await_state $B t 0 STOPPED
write $B t r4 r5 r6 r7
kill -CONT $(cat "$dir/C0.pid")
await_offset $C t 0 6
echo Result:
states C
records B t
records C t
