dir=$(mktemp -d)
unset JMX_PORT KAFKA_DEBUG
export LOG_DIR=$dir KAFKA_HEAP_OPTS=-Xmx512m KAFKA_JMX_OPTS=-Dno.jmx
export KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'
export KAFKA_OPTS='-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory -Dlog4j2.simplelogLevel=OFF'

await() { # PATTERN COMMAND...
  local end=$((SECONDS + 180))
  until "${@:2}" 2>&1 | grep -E "$1" >/dev/null; do
    ((SECONDS < end)) || { echo "gave up waiting for $1"; return 1; }
    sleep 1
  done
}
await_state() { await " $2 +$3 .* $4" bin/kafka-cluster-mirrors.sh --bootstrap-server "$1" --describe; }
await_offset() { await "^$2:$3:$4\$" bin/kafka-get-offsets.sh --bootstrap-server "$1" --topic "$2"; }
await_isr() { await "Partition: $3\s.*Isr: ([0-9],?){$4}(\s|\$)" bin/kafka-topics.sh --bootstrap-server "$1" --describe --topic "$2"; }

reassign() { # SERVERS TOPIC PARTITION REPLICAS
  echo "{\"partitions\": [{\"topic\": \"$2\", \"partition\": $3, \"replicas\": [$4]}]}" >"$dir/plan.json"
  bin/kafka-reassign-partitions.sh --bootstrap-server "$1" --execute --reassignment-json-file "$dir/plan.json" | tail -1
}
elect() { # the same, and makes the first replica the leader
  reassign "$@"
  bin/kafka-leader-election.sh --bootstrap-server "$1" --election-type preferred --topic "$2" --partition "$3"
}

start() { # NODE...
  local node
  for node; do
    : >"$dir/$node.log"
    KAFKA_OPTS=${KAFKA_OPTS/OFF/INFO} bin/kafka-server-start.sh "$dir/$node.properties" >>"$dir/$node.log" 2>&1 &
    echo $! >"$dir/$node.pid"
  done
  for node; do await 'Kafka Server started' cat "$dir/$node.log" || return; done
}
halt() { # SIGNAL NAME
  local pid=$(cat "$dir/$2.pid")
  rm "$dir/$2.pid"
  { kill -"$1" "$pid"; wait "$pid"; } 2>/dev/null
}
cleanup() {
  local file
  for file in "$dir"/*.pid; do [ -f "$file" ] && halt KILL "$(basename "$file" .pid)"; done
  rm -rf "${dir:?}"/*
}
trap 'cleanup; rmdir "$dir"' EXIT

cluster() { # NAME PORT BROKERS CONFIG...
  local id role listener servers nodes=() mirroring=() features=()
  unset "$1"
  if [ -f bin/kafka-cluster-mirrors.sh ]; then
    features=(--feature mirror.version=1)
    mirroring=(unstable.{api,feature}.versions.enable=true mirror.metadata.refresh.interval.ms=2000
      mirror.failed.retry.max.{attempts=1000,backoff.ms=16000})
  fi
  for id in 9 $(seq 0 $(($3 - 1))); do
    role=controller listener=CONTROLLER
    ((id == 9)) || role=broker listener=PLAINTEXT servers+=,127.0.0.1:$(($2 + id))
    printf '%s\n' node.id=$id process.roles=$role "log.dirs=$dir/$1$id" listeners=$listener://127.0.0.1:$(($2 + id)) \
      controller.listener.names=CONTROLLER controller.quorum.voters=9@127.0.0.1:$(($2 + 9)) auto.leader.rebalance.enable=false \
      {default,offsets.topic,transaction.state.log,mirror.state.topic}.replication.factor=$3 transaction.state.log.min.isr=1 \
      {offsets.topic,transaction.state.log,mirror.state.topic}.num.partitions=1 "${mirroring[@]}" "${@:4}" >"$dir/$1$id.properties"
    bin/kafka-storage.sh format --config "$dir/$1$id.properties" --cluster-id "throwaway-cluster-$1-0Q" "${features[@]}" >/dev/null
    nodes+=("$1$id")
  done
  start "${nodes[@]}" && printf -v "$1" %s "${servers#,}" && grep -Eom2 'Kafka (version|commitId): .*' "$dir/${1}0.log"
}
