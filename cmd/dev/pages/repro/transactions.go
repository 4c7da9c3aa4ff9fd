package repro

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
)

// transactionProgram defines the shell function transact.
const transactionProgram = `# No tool aborts a transaction, so this program writes them. It needs a JDK. ` +
	`Each key is larger than index.interval.bytes.
cat >"$dir/Transact.java" <<'EOF'
import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
class Transact {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0], "transactional.id", args[3], "transaction.timeout.ms", 900000);
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
    for (var value : List.of(args).subList(5, args.length))
      producer.send(new ProducerRecord<>(args[1], Integer.valueOf(args[2]), "k".repeat(5000), value)).get();
    if (args[4].equals("commit")) producer.commitTransaction();
    if (args[4].equals("abort")) producer.abortTransaction();
    System.exit(0);
  }
}
EOF
transact() { bin/kafka-run-class.sh "$dir/Transact.java" "$@"; } # SERVERS TOPIC PARTITION ID commit|abort|leave-open VALUE...`

// usesProgram reports whether the script's transactions need transactionProgram. No tool ends one, or gives its records keys.
func (x *script) usesProgram() bool {
	keyed := x.hasCompactedTopic() && slices.ContainsFunc(x.Clients, func(c format.Client) bool { return c.Kind == format.Transactional })
	return keyed || slices.ContainsFunc(x.steps, func(step format.Step) bool { return x.ender(step.Do) != "" })
}

// ender returns the transactional producer whose transaction a ends, or "".
func (x *script) ender(a format.Act) string {
	switch a := a.(type) {
	case *format.Abort:
		return a.Client
	case *format.Commit:
		if !x.IsGroup(a.Client) {
			return a.Client
		}
	}
	return ""
}

// transact returns the command for the write of step i, and for the commit or abort that follows it.
func (x *script) transact(i int) ([]string, error) {
	a, later := x.steps[i].Do.(*format.Produce), x.steps[i+1:]
	continues := func(step format.Step) bool {
		next, ok := step.Do.(*format.Produce)
		return ok && next.Client == a.Client || x.ender(step.Do) == a.Client
	}
	outcome := "leave-open"
	switch {
	case len(later) > 0 && x.ender(later[0].Do) == a.Client:
		outcome = later[0].Do.Keyword()
	case slices.ContainsFunc(later, continues):
		return nil, refuse(x.steps[i], "a transaction is one write, and ends in the next step or not at all")
	}
	return []string{helper("transact", a.To, fmt.Sprint(a.Client, " ", outcome, " ", strings.Join(x.values(i), " ")))}, nil
}

// endsPreviousWrite reports whether step i ends a transaction that transact has ended already.
func (x *script) endsPreviousWrite(i int) bool {
	writes := actions[*format.Produce](x.steps[max(0, i-1):i])
	return len(writes) == 1 && writes[0].Client == x.ender(x.steps[i].Do)
}
