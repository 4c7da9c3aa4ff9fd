cleanup
# A metadata sync between the truncation and the stop would bump the leader epoch. This interval keeps it out of the steps.
cluster A 9410 2 mirror.metadata.refresh.interval.ms=600000
cluster B 9420 1
create_topic $A __mirror_state --replica-assignment 0:1 --config cleanup.policy=compact
create_topic $A t --replica-assignment 0:1 --config mirror.unclean.leader.election.enable=true
create_topic $A control --replica-assignment 0:1
for topic in t control; do write $A $topic r1 r2 r3; done
create_mirror $B m $A topics.include=
create_mirror $A back $B topics.include=
mirrors $B --start --mirror m --topics t,control
for topic in t control; do await_offset $B $topic 0 3; done
mirrors $B --stop --mirror m --topics t,control
for topic in t control; do
  await_state $B $topic 0 STOPPED
  write $A $topic late1 late2
done
# The failback truncates the late records on the leader. t then waits in LOG_ALIGNMENT for its follower, and control does not.
halt KILL A1
await_isr $A t 0 1
mirrors $A --start --mirror back --topics t,control
await_offset $A control 0 4
await_state $A control 0 MIRRORING
await_state $A t 0 LOG_ALIGNMENT
# The operator calls the failback off, and the applications write to A.
mirrors $A --stop --mirror back --topics t,control
for topic in t control; do
  await_state $A $topic 0 STOPPED
  write $A $topic new1 new2 new3 new4
done
start A1
echo Result:
for topic in t control; do
  await_isr $A $topic 0 2
  records A $topic
  elect $A $topic 0 1,0
  records A $topic
done
