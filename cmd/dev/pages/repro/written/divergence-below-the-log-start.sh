cleanup
cluster A 9410 2 log.retention.check.interval.ms=2000 "${slow_machine[@]}"
cat >"$dir/App.java" <<'EOF'
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
class App { // One producer for each topic writes "first", waits for the file "go", and writes "second".
  public static void main(String[] args) throws Exception {
    var producers = new LinkedHashMap<String, Producer<String, String>>();
    for (String topic : List.of("txn", "txn-control", "ack", "ack-control")) {
      try (var admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(0, 1))))).all().get();
      }
      var config = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0]));
      if (topic.startsWith("txn")) config.put("transactional.id", topic);
      else config.put("delivery.timeout.ms", 1800000);
      var p = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
      if (topic.startsWith("txn")) { p.initTransactions(); p.beginTransaction(); }
      producers.put(topic, p);
    }
    for (var e : producers.entrySet()) e.getValue().send(new ProducerRecord<>(e.getKey(), "first")).get();
    System.out.println("ready");
    while (!Files.exists(Path.of(args[1]))) Thread.sleep(100);
    producers.forEach((topic, p) -> p.send(new ProducerRecord<>(topic, "second"), (m, e) ->
      System.out.println(topic + ": second " + (e == null ? "acknowledged at offset " + m.offset() : "failed"))));
    Thread.sleep(Long.MAX_VALUE);
  }
}
EOF
bin/kafka-run-class.sh "$dir/App.java" $A "$dir/go" >"$dir/app.log" 2>&1 &
echo $! >"$dir/app.pid"
write() { echo $2 | bin/kafka-console-producer.sh --bootstrap-server $A --topic $1 --sync; }
logged ready app.log
# Only A0 gets "second", at offset 1.
signal STOP A1
sleep 2
touch "$dir/go"
for t in {txn,ack}{,-control}; do logged second "A0/$t-0/*.log"; done
signal STOP app
halt KILL A0
signal CONT A1
logged 'Leader (txn|ack)(-control)?-0 .*starts at leader epoch' A1.log 4
# A1 has another record at offset 1, or the ABORT marker once the transaction has timed out.
write ack other
write ack-control other
logged 'Completed rollback of ongoing transaction' A1.log 2
# The control topics differ only in that nothing is deleted.
echo '{"partitions": [{"topic": "ack", "partition": 0, "offset": 2}], "version": 1}' >"$dir/delete.json"
bin/kafka-delete-records.sh --bootstrap-server $A --offset-json-file "$dir/delete.json"
retention txn 1000
logged 'partition=txn-0.*Incremented log start offset to 2' A1.log
retention txn 604800000
start A0
logged 'become-follower state change for (txn|ack)(-control)?-0 .*isr=.(0, 1|1, 0)' A0.log 4
elect_preferred
logged 'Leader (txn|ack)(-control)?-0 .*starts at leader epoch' A0.log 4
signal CONT app
logged '^ack.*second' app.log 2
write txn later
write txn-control later
echo Result:
grep '^ack' "$dir/app.log" | LC_ALL=C sort
bin/kafka-get-offsets.sh --bootstrap-server $A --topic '(txn|ack).*'
bin/kafka-transactions.sh --bootstrap-server $A describe-producers --topic txn --partition 0
show $A {ack,txn}{,-control}
