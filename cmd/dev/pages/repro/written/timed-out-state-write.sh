cleanup
cluster A 9410 1
# With the default session of 9 s, the stop must come within 4 s of the crash.
cluster B 9420 2 broker.session.timeout.ms=25000
create_topic $B __mirror_state --replica-assignment 0:1 --config cleanup.policy=compact
create_topic $A t
create_topic $A control
create_mirror $B m $A topics.include=
mirrors $B --start --mirror m --topics t,control
for topic in t control; do
  await_state $B $topic 0 MIRRORING
  elect $B $topic 0 0,1 >/dev/null 2>&1
done
sleep 10
# The dead follower stays in the ISR of __mirror_state until its session ends, so the write of STOPPING times out.
halt KILL B1
mirrors $B --stop --mirror m --topics t
await_isr $B __mirror_state 0 1
mirrors $B --stop --mirror m --topics control
start B1
await_isr $B t 0 2
sleep 60
echo Result:
states B
answer B write write $B t r1
answer B stop mirrors $B --stop --mirror m --topics t
answer B recover mirrors $B --recover --mirror m --topics t
elect $B t 0 1,0
sleep 10
answer B write write $B t r1
