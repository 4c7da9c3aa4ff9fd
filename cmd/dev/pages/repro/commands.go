package repro

import (
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// firstPort is that of the first cluster's broker 0. Each cluster has ten ports.
const firstPort = 9410

// These broker configs are added for the steps that need them.
const (
	compactingConfigs = " log.roll.ms=1 log.cleaner.min.cleanable.ratio=0 log.cleaner.backoff.ms=500" // a segment for each batch
	frozenConfigs     = " broker.session.timeout.ms=600000"                                           // no broker is fenced

)

// tool returns a call of bin/kafka-NAME.sh against a cluster.
func tool(name, cluster, arguments string, values ...any) string {
	return fmt.Sprintf("bin/kafka-%s.sh --bootstrap-server $%s ", name, cluster) + fmt.Sprintf(arguments, values...)
}

// helper returns a call of one of the preamble's functions that take a partition.
func helper(name string, tp format.TP, value any) string {
	return fmt.Sprintf("%s $%s %s %d %v", name, tp.Cluster, tp.Topic, tp.Partition, value)
}

func commaList(nodes []int) string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(nodes), "[]"), " ", ",")
}

// declarations returns the commands that start the clusters, and create the topics and mirrors.
func (x *script) declarations() []string {
	lines := []string{"cleanup"}
	for i, c := range x.Clusters {
		lines = append(lines, fmt.Sprintf("cluster %s %d %d", c.Name, firstPort+10*i, c.Brokers)+x.brokerConfigs(c.Name))
	}
	for _, t := range x.Topics {
		lines = append(lines, x.createTopic(&t))
	}
	for _, c := range x.Clusters {
		if x.needsStateTopic(c.Name) {
			lines = append(lines, x.createTopic(&format.Topic{Name: format.StateTopic, On: c.Name, Partitions: 1, Replicas: c.Brokers}))
		}
	}
	for _, m := range x.Mirrors {
		include := quote("topics.include=" + strings.Join(m.Include, ",")) // even if it is empty, because the default mirrors every topic
		config := "echo bootstrap.servers=$" + m.From + "; echo " + include
		lines = append(lines, tool("cluster-mirrors", m.To, "--create --mirror %s --mirror-config <(%s)", m.Name, config))
	}
	if x.usesProgram() {
		lines = append(lines, transactionProgram)
	}
	return lines
}

func (x *script) brokerConfigs(cluster string) string {
	var compacting, session string
	if x.hasCompactedTopic() {
		compacting = compactingConfigs
	}
	for _, step := range x.steps {
		switch a := step.Do.(type) {
		case *format.Compact:
			if a.Partition.Cluster == cluster {
				compacting = compactingConfigs
			}
		case *format.Fault:
			if a.Plan.Fault.Target.Peer == cluster {
				session = frozenConfigs
			}
		}
	}
	return compacting + session
}

// needsStateTopic reports whether Kafka might try to create the undeclared state topic while one of its brokers is down.
func (x *script) needsStateTopic(cluster string) bool {
	declared := slices.ContainsFunc(x.Topics, func(t format.Topic) bool { return t.Name == format.StateTopic && t.On == cluster })
	mirrors := slices.ContainsFunc(x.Mirrors, func(m format.Mirror) bool { return m.To == cluster })
	return mirrors && !declared && x.failsBroker(cluster)
}

func (x *script) failsBroker(cluster string) bool {
	return slices.ContainsFunc(actions[*format.Fault](x.steps), func(a *format.Fault) bool {
		home, _ := x.broker(a.Plan.Fault.Target.Node)
		return home == cluster
	})
}

func (x *script) createTopic(t *format.Topic) string {
	var assignment []string
	for i := range t.Partitions {
		assignment = append(assignment, strings.ReplaceAll(commaList(t.Brokers(x.cluster(t.On), i)), ",", ":"))
	}
	line := tool("topics", t.On, "--create --topic %s --replica-assignment %s", t.Name, strings.Join(assignment, ","))
	for _, config := range t.ConfigRecords() {
		line += " --config " + quote(config.Key.String()+"="+config.Value)
	}
	if t.MinInSync() > 1 && t.Configs[record.MinInsyncReplicas.String()] == "" {
		line += fmt.Sprint(" --config min.insync.replicas=", t.MinInSync())
	}
	if format.Internal(t.Name) {
		line += " --config cleanup.policy=compact"
	}
	return line
}

// commands returns the commands of step i, given the snapshot after it.
func (x *script) commands(i int, after snapshot) (lines []string, err error) {
	step := x.steps[i]
	switch a := step.Do.(type) {
	case *format.Wait:
		return []string{fmt.Sprint("sleep ", int64(a.For/id.Second))}, nil
	case *format.Produce:
		return x.produce(i, after)
	case *format.Commit, *format.Abort:
		if x.endsPreviousWrite(i) {
			return nil, nil
		}
	case *format.Consume:
		return x.consume(step, a, after)
	case *format.Operate:
		if a.Request == format.RecoverTopics || a.Patterns != nil {
			return nil, refuse(step, "the mirror tool has no such option")
		}
		return []string{tool("cluster-mirrors", x.FindMirror(a.Mirror).To, "--%s --mirror %s --topics %s",
			a.Keyword(), a.Mirror.Name, strings.Join(a.Topics, ","))}, nil
	case *format.CreatePartitions:
		for _, topic := range a.Topics {
			lines = append(lines, tool("topics", a.On, "--alter --topic %s --partitions %d", topic, a.Partitions))
		}
		return lines, nil
	case *format.Config:
		change := "--add-config " + quote(a.Key+"="+a.Value)
		if strings.Contains(a.Value, ",") { // the tool separates configs by commas
			change = "--add-config " + quote(a.Key+"=["+a.Value+"]")
		} else if a.Value == "" {
			change = "--delete-config " + quote(a.Key)
		}
		for _, topic := range a.Topics {
			lines = append(lines, tool("configs", a.On, "--alter --topic %s %s", topic, change))
		}
		return lines, nil
	case *format.DeleteRecords:
		return []string{
			fmt.Sprintf(`echo '{"partitions": [{"topic": "%s", "partition": %d, "offset": %d}]}' >"$dir/delete.json"`,
				a.Partition.Topic, a.Partition.Partition, a.Before),
			tool("delete-records", a.Partition.Cluster, `--offset-json-file "$dir/delete.json"`),
		}, nil
	case *format.Reassign:
		return []string{x.reassign(a, x.faulty(i))}, nil
	case *format.Elect:
		if a.Unclean || a.Coordinator.Name != "" || after.partitions[a.Partition].isr != x.cluster(a.Partition.Cluster).Brokers {
			return nil, refuse(step, "only a clean election with every broker in the ISR is supported")
		}
		if tp := a.Partition; x.TopicOf(tp.Cluster, tp.Topic).On != tp.Cluster && !x.failsBroker(tp.Cluster) {
			return x.electNext(tp), nil
		}
		return []string{x.elect(a.Partition, after)}, nil
	case *format.Compact:
		if a.Keep != nil || len(x.partitions) > len(x.Clusters) {
			return nil, refuse(step, "the cleaner compacts every partition, by key")
		}
		const defaults = "--alter --entity-type brokers --entity-default "
		return []string{
			"# Compact once. This sets the brokers' default, because a mirror would copy a topic config.",
			tool("configs", a.Partition.Cluster, defaults+"--add-config log.cleanup.policy=compact"),
			"sleep 20",
			tool("configs", a.Partition.Cluster, defaults+"--add-config log.cleanup.policy=delete"),
		}, nil
	case *format.Fault:
		return x.fault(i)
	}
	return nil, refuse(step, "no command is known for this step")
}

func (x *script) consume(step format.Step, a *format.Consume, after snapshot) ([]string, error) {
	if a.From.Topic == format.AllTopics {
		return nil, refuse(step, "the consumer reads one topic")
	}
	partOfTopic := a.From.Partition != format.AllPartitions && partitionCount(after, a.From) > 1
	if a.Reset != format.Earliest || a.Seeks || x.IsGroup(a.Client) && partOfTopic {
		return nil, refuse(step, "the consumer starts at the earliest offset, and a group reads every partition")
	}
	return []string{x.consumer(a.Client, a.From, a.ReadCommitted)}, nil
}

// adminReassignment takes the cluster, the topic, the partition and the replicas.
const adminReassignment = `# The reassignment tool refuses a fenced broker, but the Admin API accepts it. This needs a JDK.
cat >"$dir/Reassign.java" <<EOF
import java.util.*;
import org.apache.kafka.clients.admin.*;
class Reassign {
  public static void main(String[] args) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", "$%s"))) {
      admin.alterPartitionReassignments(Map.of(new org.apache.kafka.common.TopicPartition("%s", %d),
        Optional.of(new NewPartitionReassignment(List.of(%s))))).all().get();
    }
  }
}
EOF
bin/kafka-run-class.sh "$dir/Reassign.java"`

func (x *script) reassign(a *format.Reassign, down map[faults.Target]bool) string {
	var nodes []int
	for _, name := range a.To {
		_, node := x.broker(name)
		nodes = append(nodes, node)
	}
	if slices.ContainsFunc(a.To, func(name string) bool { return down[faults.Target{Node: name}] }) {
		return fmt.Sprintf(adminReassignment, a.Partition.Cluster, a.Partition.Topic, a.Partition.Partition, commaList(nodes))
	}
	return helper("reassign", a.Partition, commaList(nodes))
}

// elect makes the model's leader lead a partition that has a replica on every broker.
func (x *script) elect(tp format.TP, s snapshot) string {
	_, leader := x.broker(s.partitions[tp].leader)
	nodes := make([]int, x.cluster(tp.Cluster).Brokers)
	for i := range nodes {
		nodes[i] = (leader + i) % len(nodes)
	}
	return helper("elect", tp, commaList(nodes))
}

// electNext moves the leadership of a copy, whose leader Kafka has chosen at random, to the next broker. That takes exactly one epoch.
func (x *script) electNext(tp format.TP) []string {
	brokers := x.cluster(tp.Cluster).Brokers
	order := make([]string, brokers)
	for i := range order {
		order[i] = fmt.Sprintf("$(((leader+%d)%%%d))", i+1, brokers)
	}
	return []string{
		fmt.Sprintf(`leader=$(%s | sed -E 's/.*Leader: ([0-9]).*/\1/')`, describePartition(tp)),
		helper("elect", tp, strings.Join(order, ",")),
	}
}

func partitionCount(s snapshot, tp format.TP) int {
	for tp.Partition = 0; s.partitions[tp].exists; {
		tp.Partition++
	}
	return tp.Partition
}

// consumer reads until nothing has arrived for 20 seconds. The client is "" for one that the scenario does not have.
func (x *script) consumer(client string, tp format.TP, readCommitted bool) string {
	from := fmt.Sprintf("--partition %d --offset earliest", tp.Partition)
	if x.IsGroup(client) {
		from = "--group " + client + " --from-beginning"
	} else if tp.Partition == format.AllPartitions {
		from = "--from-beginning"
	}
	if readCommitted {
		from += " --isolation-level read_committed"
	}
	return tool("console-consumer", tp.Cluster, "--topic %s %s --timeout-ms 20000", tp.Topic, from)
}

func (x *script) produce(i int, after snapshot) ([]string, error) {
	a := x.steps[i].Do.(*format.Produce)
	partitions := partitionCount(after, a.To)
	if a.Acks >= 0 || a.PID >= 0 || a.Batch > 1 || a.Tombstone {
		return nil, refuse(x.steps[i], "acks=, pid=, batch= and tombstone are not supported")
	}
	if x.client(a.Client).Kind == format.Transactional {
		if x.usesProgram() {
			return x.transact(i)
		}
		if a.Count > openTransaction || partitions > 1 {
			return nil, refuse(x.steps[i], "no tool leaves such a transaction open")
		}
		return []string{
			"# --throughput 0 blocks the producer after two records, so its transaction stays open.",
			fmt.Sprintf(`bin/kafka-producer-perf-test.sh --topic %s --num-records 9 --record-size 1 --throughput 0 --transactional-id %s \`,
				a.To.Topic, a.Client),
			fmt.Sprintf(`  --transaction-duration-ms 900000 --producer-props bootstrap.servers=$%s transaction.timeout.ms=900000 &`, a.To.Cluster),
			fmt.Sprintf(`echo $! >"$dir/producer-%s.pid"`, a.Client),
			helper("await_offset", a.To, after.partitions[a.To].end),
		}, nil
	}
	records, options := x.values(i), ""
	if x.compacts() || x.hasCompactedTopic() || partitions > 1 {
		options = " --property parse.key=true --property key.separator=:"
		for n := range records {
			records[n] = key(a, n, partitions) + ":" + records[n]
		}
	}
	producer := tool("console-producer", a.To.Cluster, "--topic %s --sync%s", a.To.Topic, options)
	if x.hasCompactedTopic() {
		return oneAtATime(records, producer), nil
	}
	return []string{fmt.Sprintf(`printf '%%s\n' %s | `, strings.Join(records, " ")) + producer}, nil
}

// oneAtATime writes each record in a call of its own, because the cleaner passes over a log again only if it has a new segment. The
// calls are not idempotent: each would take another producer id, unlike the model's one producer.
func oneAtATime(records []string, producer string) []string {
	producer += " --producer-property enable.idempotence=false"
	if len(records) == 1 {
		return []string{"echo " + records[0] + " | " + producer}
	}
	return []string{
		"for record in " + strings.Join(records, " ") + "; do",
		"  echo $record | " + producer,
		"  sleep 5",
		"done",
	}
}

// key returns the key of record n. The console producer cannot name a partition, so a suffix makes the key hash to the right one.
func key(a *format.Produce, n, partitions int) string {
	name := a.Client
	if a.Key > 0 {
		name = fmt.Sprint("k", a.Key+n)
	}
	javaPartitioner := kgo.StickyKeyPartitioner(nil).ForTopic(a.To.Topic)
	key := name
	for suffix := 1; javaPartitioner.Partition(&kgo.Record{Key: []byte(key)}, partitions) != a.To.Partition; suffix++ {
		key = fmt.Sprint(name, "-", suffix)
	}
	return key
}

func (x *script) fault(i int) ([]string, error) {
	plan := x.steps[i].Do.(*format.Fault).Plan
	f := plan.Fault
	cluster, node := x.broker(f.Target.Node)
	onBroker := map[faults.Kind]string{faults.Crash: "halt KILL", faults.Shutdown: "halt TERM", faults.Heal: "start"}[f.Kind]
	onLink := x.cluster(f.Target.Node) != nil && x.onlyMirrors(f.Target.Peer, f.Target.Node)
	pids := fmt.Sprintf(`$(cat "$dir"/%s[0-8].pid)`, f.Target.Peer)
	switch {
	case plan.When != faults.When{} || f.Spare:
		return nil, refuse(x.steps[i], "brokers have no failpoints")
	case cluster != "" && f.Target.Peer == "" && onBroker != "":
		return []string{fmt.Sprint(onBroker, " ", cluster, node)}, nil
	case onLink && f.Kind == faults.Cut && !x.usedBeforeHeal(f.Target, x.steps[i+1:]):
		return []string{fmt.Sprintf("kill -STOP %s # stands for a network partition between %s and %s", pids, f.Target.Node, f.Target.Peer)}, nil
	case onLink && f.Kind == faults.Heal:
		return []string{"kill -CONT " + pids}, nil
	}
	return nil, refuse(x.steps[i], "the supported faults are crash and shutdown of a broker, and a cut that isolates an idle destination")
}

// onlyMirrors reports whether the cluster has no link but to source. Freezing it then has the effect of cutting that link.
func (x *script) onlyMirrors(cluster, source string) bool {
	return x.cluster(cluster) != nil && !slices.ContainsFunc(x.Mirrors, func(m format.Mirror) bool {
		return m.From == cluster || m.To == cluster && m.From != source
	})
}

// usedBeforeHeal reports whether a step may need the link's destination before the link is healed.
func (x *script) usedBeforeHeal(link faults.Target, steps []format.Step) bool {
	for _, step := range steps {
		cluster := link.Peer
		switch a := step.Do.(type) {
		case *format.Fault:
			return a.Plan.Fault.Kind != faults.Heal || a.Plan.Fault.Target != link
		case *format.Operate:
			cluster = x.FindMirror(a.Mirror).To
		case *format.Produce:
			cluster = a.To.Cluster
		case *format.Wait:
			continue
		}
		if cluster == link.Peer {
			return true
		}
	}
	return true
}
