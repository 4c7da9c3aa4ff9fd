offsets() { echo "offsets on $1:" $(bin/kafka-get-offsets.sh --bootstrap-server "${!1}" --topic 't|control'); }
cleanup
cluster A 9410 1
cluster B 9420 1
create_topic $A t --partitions 1
create_topic $A control --partitions 2
create_mirror $B m $A topics.include=
mirrors $B --start --mirror m --topics t,control
await_state $B t 0 MIRRORING
bin/kafka-topics.sh --bootstrap-server $A --alter --topic t --partitions 2
for topic in t control; do
  printf 'k%s:r\n' 1 2 3 4 5 6 |
    bin/kafka-console-producer.sh --bootstrap-server $A --topic $topic --sync --property parse.key=true --property key.separator=:
done
sleep 30
echo Result:
states B
echo "adding the partition on B: $(bin/kafka-topics.sh --bootstrap-server $B --alter --topic t --partitions 2)"
offsets A
offsets B
