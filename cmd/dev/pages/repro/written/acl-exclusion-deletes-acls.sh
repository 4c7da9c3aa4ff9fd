acls() { echo "ACLs on $1: [$(bin/kafka-acls.sh --bootstrap-server "${!1}" --list | grep -Eo 'User:\w+' | sort | xargs)]"; }
cleanup
authorizer=(authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer super.users=User:ANONYMOUS)
cluster A 9410 1 "${authorizer[@]}"
cluster B 9420 1 "${authorizer[@]}"
create_topic $A t
bin/kafka-acls.sh --bootstrap-server $A --add --allow-principal User:remote --operation Read --topic t >/dev/null
bin/kafka-acls.sh --bootstrap-server $B --add --allow-principal User:local --operation Read --topic unrelated >/dev/null
echo Result:
acls B
create_mirror $B m $A topics.include= 'acls.exclude=.*'
mirrors $B --start --mirror m --topics t
await_state $B t 0 MIRRORING
sleep 10
acls B
