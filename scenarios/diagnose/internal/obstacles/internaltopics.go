package obstacles

import (
	"fmt"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/operands"
	"mirrorsim/scenarios/runner"
)

// internalTopics finds the partitions of internal topics that a step needs.
type internalTopics struct {
	run    runner.View
	topics *topics
	waits  *waits
}

// BelowMinISR names each internal topic in which a step needs a partition that is below its minimum ISR now, and that minimum. named are
// the partitions of the step's statement and of its failure. The result is "" if there is no such topic.
func (it *internalTopics) BelowMinISR(a format.Act, named []format.TP) string {
	return it.describeBelowMinISR(it.neededBy(a, named))
}

// BelowMinISRForTransition is like BelowMinISR for the topic of a copy that has yet to reach its desired state.
func (it *internalTopics) BelowMinISRForTransition(at timeline.PartitionOn) string {
	return it.describeBelowMinISR(it.neededByTransition(it.topics.read(timeline.TopicOn{Cluster: at.Cluster, Topic: at.Partition.Topic})))
}

func (it *internalTopics) describeBelowMinISR(needed []timeline.PartitionOn) string {
	l, names := it.run.Ledger(), it.run.Layout().Names
	var facts []string
	for _, at := range needed {
		minimum := timeline.MinISR(l, l.Seek(at.Partition), at.Cluster)
		if l.ISR(at.Cluster, at.Partition).Len() < minimum {
			topic, cluster := names.Topic(at.Partition.Topic), names.Cluster(at.Cluster)
			facts = lists.AppendNew(facts, fmt.Sprintf("%s on %s is below its minimum ISR of %d", topic, cluster, minimum))
		}
	}
	return strings.Join(facts, ", and ")
}

// neededBy returns the partitions of internal topics that may have to take a write before a step can finish.
func (it *internalTopics) neededBy(a format.Act, named []format.TP) []timeline.PartitionOn {
	layout := it.run.Layout()
	switch a := a.(type) {
	case *format.Produce:
		return it.transactionLog(layout.ClientOn(a.Client, a.To.Cluster))
	case *format.Commit:
		return it.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.Abort:
		return it.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.Leave:
		return it.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.ResetOffset:
		return it.groupLog(layout.ClientOn(a.Client, a.Partition.Cluster))
	case *format.ResetOffsetWithEpoch:
		return it.neededBy(&a.ResetOffset, named)
	case *format.Until:
		return it.neededByWait(a.Cond, it.waits.awaitedPartitions(a.Cond, named))
	}
	return nil
}

func (it *internalTopics) neededByWait(condition format.Condition, awaited []format.TP) []timeline.PartitionOn {
	var awaits any = condition
	if becomes, ok := condition.(format.Becomes); ok {
		awaits = becomes.Expectation
	}
	var needed []timeline.PartitionOn
	switch x := awaits.(type) {
	case format.ISRIs, format.LeaderIs: // only the controller decides these
		return nil
	case format.ReadIs, format.ReadsAre, format.GroupReadIs, format.ExactlyOnce:
		needed = it.neededByReader(operands.Of(x).Clients[0])
	case format.CommittedIs:
		needed = it.clientLogs(it.run.Layout().ClientOn(x.Client, x.TP.Cluster))
	case format.OffsetIs:
		if x.Which == format.LastStable {
			needed = it.logsOfOpenTransactions(x.TP)
		}
	}
	for _, c := range it.waits.copiesBehind(awaited) {
		needed = append(needed, it.neededByTransition(it.topics.read(c.at))...)
	}
	return needed
}

// neededByReader returns what a consumer or processor needs where its latest step has made it read.
func (it *internalTopics) neededByReader(client string) []timeline.PartitionOn {
	step, reading := it.waits.lastReading(client)
	if step == nil {
		return nil
	}
	needed := it.clientLogs(it.run.Layout().ClientOn(client, reading.From.Cluster))
	if reading.Committed {
		needed = append(needed, it.logsOfOpenTransactions(reading.From)...)
	}
	return needed
}

// neededByTransition returns what the partitions of a copy need that have not reached their desired state. Some revisions lower or fence
// the offsets of all groups on the way.
func (it *internalTopics) neededByTransition(r reading) (needed []timeline.PartitionOn) {
	layout := it.run.Layout()
	states := it.internalPartitions(r.Cluster, format.StateTopic)
	lowersOffsets, _ := layout.Protocol.LowersOffsets()
	for i, s := range r.states {
		if s.State == targets[r.Desired] {
			continue
		}
		needed = append(needed, states[metadata.Coordinator(layout.Names.Mirror(r.Mirror), r.place(i).Partition, uint16(len(states)))])
		if lowersOffsets {
			needed = append(needed, it.internalPartitions(r.Cluster, format.GroupTopic)...)
		}
	}
	return needed
}

// logsOfOpenTransactions returns the partitions of __transaction_state on the cluster of tp, if a transaction is open in tp.
func (it *internalTopics) logsOfOpenTransactions(tp format.TP) []timeline.PartitionOn {
	l, layout := it.run.Ledger(), it.run.Layout()
	c := layout.ClusterOf(tp.Cluster)
	for _, pt := range l.Parts {
		if !layout.Scenario.Covers(tp, layout.TopicName(pt.ID.Topic), int(pt.ID.Index)) || !l.PartWritable(pt, c) {
			continue
		}
		if log := l.Logs.OfLeader(pt, c); log != nil && len(log.Open) > 0 {
			return it.internalPartitions(c, format.TransactionTopic)
		}
	}
	return nil
}

// clientLogs returns the partitions that store a client's group and its transactions on a cluster, as far as it has either.
func (it *internalTopics) clientLogs(client id.Node, c id.Cluster) []timeline.PartitionOn {
	return append(it.groupLog(client, c), it.transactionLog(client, c)...)
}

func (it *internalTopics) groupLog(client id.Node, c id.Cluster) []timeline.PartitionOn {
	if !it.kindOf(client).HasGroup() {
		return nil
	}
	all := it.internalPartitions(c, format.GroupTopic)
	image := metadata.Image{GroupTopic: &record.TopicRecord{Partitions: uint16(len(all))}}
	p, _ := image.GroupsOf(record.Group{Client: client, Name: it.run.Layout().Names.Node(client)})
	return []timeline.PartitionOn{all[p.Index]}
}

func (it *internalTopics) transactionLog(client id.Node, c id.Cluster) []timeline.PartitionOn {
	if !it.kindOf(client).HasTransactions() {
		return nil
	}
	all := it.internalPartitions(c, format.TransactionTopic)
	return []timeline.PartitionOn{all[metadata.TransactionPartition(client, uint16(len(all)))]}
}

func (it *internalTopics) kindOf(client id.Node) format.ClientKind {
	return it.run.Layout().Client(it.run.Layout().Names.Node(client)).Kind
}

// internalPartitions returns the partitions of an internal topic by index. There are none if the scenario has no use for the topic.
func (it *internalTopics) internalPartitions(c id.Cluster, topic string) (all []timeline.PartitionOn) {
	l := it.run.Ledger()
	for _, p := range l.Partitions() {
		if it.run.Layout().TopicName(p.Topic) == topic && l.Seek(p).In[c].Registered {
			all = append(all, timeline.PartitionOn{Cluster: c, Partition: p})
		}
	}
	return all
}
