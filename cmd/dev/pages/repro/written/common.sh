logged() { # PATTERN FILE [COUNT]: waits for COUNT matching lines in a file under $dir
  local end=$((SECONDS + 400))
  until (($(cat "$dir"/$2 2>/dev/null | grep -aEc "$1") >= ${3:-1})); do
    ((SECONDS < end)) || { echo "gave up waiting for $1"; return 1; }
    sleep 0.5
  done
}
signal() { kill -"$1" "$(cat "$dir/$2.pid")"; }
show() { # SERVERS TOPIC...: prints all that a read_committed consumer gets. It has no timeout that could end a read early.
  cat >"$dir/Read.java" <<'EOF'
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringDeserializer;
class Read {
  public static void main(String[] args) {
    var c = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", args[0], "isolation.level", "read_committed",
      "auto.offset.reset", "earliest", "default.api.timeout.ms", 300000), new StringDeserializer(), new StringDeserializer());
    for (String topic : Arrays.copyOfRange(args, 1, args.length)) {
      var p = new TopicPartition(topic, 0);
      c.assign(List.of(p));
      long start = c.position(p), stable = c.endOffsets(List.of(p)).get(p);
      var got = new ArrayList<String>();
      while (c.position(p) < stable) c.poll(java.time.Duration.ofSeconds(1)).forEach(r -> got.add(r.offset() + ":" + r.value()));
      int leader = c.partitionsFor(topic).get(0).leader().id();
      System.out.println(topic + ": leader " + leader + ", log start " + start + ", last stable " + stable + ", reads " + got);
    }
  }
}
EOF
  bin/kafka-run-class.sh "$dir/Read.java" "$@"
}
retention() { bin/kafka-configs.sh --bootstrap-server $A --alter --entity-type topics --entity-name $1 --add-config retention.ms=$2; }
elect_preferred() { await . sh -c "bin/kafka-leader-election.sh --bootstrap-server $A --election-type preferred --all-topic-partitions 2>/dev/null"; }
slow_machine=(broker.session.timeout.ms=20000 initial.broker.registration.timeout.ms=300000)

