cleanup
cluster A 9410 1
cluster B 9420 1
for topic in failed-over drilled mirrored; do
  create_topic $A $topic
  write $A $topic r1
done
create_mirror $B m $A
for topic in failed-over drilled mirrored; do await_offset $B $topic 0 1; done
# One topic fails over. Another is stopped for a drill, and its production stays on A.
mirrors $B --stop --mirror m --topics failed-over,drilled
await_state $B drilled 0 STOPPED
await_state $B failed-over 0 STOPPED
write $A drilled r2
echo Result:
records A drilled
# The failback names only one topic. Discovery may start it first, and the request is then refused.
create_mirror $A back $B
mirrors $A --start --mirror back --topics failed-over >/dev/null 2>&1
await_state $A failed-over 0 MIRRORING
sleep 15
records A drilled
answer A 'write to mirrored' write $A mirrored r3
answer B 'write to mirrored' write $B mirrored r3
