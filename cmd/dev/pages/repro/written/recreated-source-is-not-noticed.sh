cleanup
cluster A 9410 1
# The topic must return within one sync interval, which is 60 s by default.
cluster B 9420 1 mirror.metadata.refresh.interval.ms=15000
for topic in t control; do
  create_topic $A $topic
  write $A $topic old1 old2
done
create_mirror $B m $A topics.include=
mirrors $B --start --mirror m --topics t,control
for topic in t control; do await_offset $B $topic 0 2; done
bin/kafka-topics.sh --bootstrap-server $A --delete --topic t,control
create_topic $A t
write $A t new1 new2 new3
sleep 75
echo Result:
states B
records A t
records B t
