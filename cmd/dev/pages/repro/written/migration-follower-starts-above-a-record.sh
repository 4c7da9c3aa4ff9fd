cleanup
cluster A 9410 2 unclean.leader.election.enable=true log.retention.check.interval.ms=2000 "${slow_machine[@]}"
create() { bin/kafka-topics.sh --bootstrap-server $A --create --topic $1 --replica-assignment 0:1 --config retention.ms=$2; }
write() { # TOPIC VALUE...
  printf '%s\n' "${@:2}" | bin/kafka-console-producer.sh --bootstrap-server $A --topic $1 --sync --request-required-acks all &&
    echo "acknowledged $*"
}
create few 1000
create many 1000
create control 604800000
halt TERM A1
# Retention empties few and many on A0. The control keeps its old records.
for t in few many control; do write $t old1 old2 old3; done
for t in few many; do logged "partition=$t-0.*Incremented log start offset to 3" A0.log; retention $t 604800000; done
halt KILL A0
# A1 is elected uncleanly, with empty logs.
start A1
logged 'Leader (few|many|control)-0 .*starts at leader epoch' A1.log 3
write few new1 new2
write many new1 new2 new3 new4 new5
write control new1 new2
start A0
logged 'become-follower state change for (few|many|control)-0 .*isr=.(0, 1|1, 0)' A0.log 3
echo Result:
show $A few many control
elect_preferred
logged 'Leader (few|many|control)-0 .*starts at leader epoch' A0.log 3
show $A few many control
sleep 10
grep -h 'Incremented log start' "$dir/A1.log" | sed -E 's/.*partition=([^,]*),.*\] /A1, \1: /'
