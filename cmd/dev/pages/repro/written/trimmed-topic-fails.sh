cleanup
cluster A 9410 1
cluster B 9420 1
for topic in control promoted recovered; do
  create_topic $A $topic
  write $A $topic r1 r2 r3 r4
done
# This moves the log start offset to 2, as retention would.
echo '{"partitions": [{"topic": "promoted", "partition": 0, "offset": 2}, {"topic": "recovered", "partition": 0, "offset": 2}]}' >"$dir/delete.json"
bin/kafka-delete-records.sh --bootstrap-server $A --offset-json-file "$dir/delete.json"
create_mirror $B m $A topics.include=
mirrors $B --start --mirror m --topics control,promoted,recovered
await_offset $B control 0 4
sleep 30
echo Result:
states B
mirrors $B --describe --failed
mirrors $B --recover --mirror m --topics recovered
await_offset $B recovered 0 4
mirrors $B --stop --mirror m --topics control,promoted,recovered
for topic in control promoted recovered; do
  await_state $B $topic 0 STOPPED
  records B $topic
done
