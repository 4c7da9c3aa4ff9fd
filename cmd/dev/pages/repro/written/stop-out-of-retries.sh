cleanup
cleaner=(log.roll.ms=1 log.cleaner.min.cleanable.ratio=0 log.cleaner.backoff.ms=500)
cluster A 9410 1 "${cleaner[@]}" mirror.failed.retry.max.attempts=7
cluster B 9420 1 "${cleaner[@]}"
# These steps make a stop throw, as in failback-after-the-abort-expired. The key is larger than index.interval.bytes.
create_topic $A t --config cleanup.policy=compact --config delete.retention.ms=1000
cat >"$dir/Open.java" <<'EOF'
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
class Open {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0], "transactional.id", "tx", "transaction.timeout.ms", 900000);
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("t", "k".repeat(5000), "open")).get();
    System.exit(0);
  }
}
EOF
keyed() {
  echo "$2:r" | bin/kafka-console-producer.sh --bootstrap-server "$1" --topic t --sync \
    --property parse.key=true --property key.separator=: --producer-property enable.idempotence=false
}
keyed $A k1
bin/kafka-run-class.sh "$dir/Open.java" $A
create_mirror $B m $A topics.include=
create_mirror $A back $B topics.include=
mirrors $B --start --mirror m --topics t
await_offset $B t 0 2
mirrors $B --stop --mirror m --topics t
await_state $B t 0 STOPPED
for key in k2 k3 k4 k5; do
  keyed $B $key
  sleep 5
done
sleep 30
mirrors $A --start --mirror back --topics t
await_offset $A t 0 8
mirrors $A --stop --mirror back --topics t
await 7/7 mirrors $A --describe --failed
echo Result:
states A
for request in recover stop start; do answer A $request mirrors $A --$request --mirror back --topics t; done
answer A delete mirrors $A --delete --mirror back
