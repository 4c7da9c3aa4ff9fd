mirrors() { bin/kafka-cluster-mirrors.sh --bootstrap-server "$@"; }
create_mirror() { # SERVERS NAME SOURCE_SERVERS CONFIG...
  mirrors "$1" --create --mirror "$2" --mirror-config <(printf '%s\n' "bootstrap.servers=$3" "${@:4}")
}
create_topic() { bin/kafka-topics.sh --bootstrap-server "$1" --create --topic "${@:2}"; }
write() { # SERVERS TOPIC VALUE...: uses acks=all, and prints nothing unless a write fails
  printf '%s\n' "${@:3}" | bin/kafka-console-producer.sh --bootstrap-server "$1" --topic "$2" --sync
}
states() { # CLUSTER
  mirrors "${!1}" --describe | awk -v c="$1" 'NR > 1 {print $2 "-" $3 " on " c ": " $7 ($6 == "-" ? "" : " with lag " $6)}'
}
records() { # CLUSTER TOPIC: what a read_committed consumer gets from partition 0
  echo "$2-0 on $1: reads [$(bin/kafka-console-consumer.sh --bootstrap-server "${!1}" --topic "$2" --partition 0 --offset earliest \
    --isolation-level read_committed --timeout-ms 10000 2>/dev/null | xargs)]"
}
answer() { # CLUSTER LABEL COMMAND...: prints the command's first exception, or that it had none
  echo "$2 on $1: $("${@:3}" 2>&1 | grep -Eom1 '\w+Exception: .*' || echo accepted)"
}

