package obstacles

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// BelowMinISR names each internal topic in which a step needs a partition that is below its minimum ISR now, and that minimum. named are
// the partitions of the step's statement and of its failure. The result is "" if there is no such topic.
func (k *Tracker) BelowMinISR(a format.Act, named []format.TP) string {
	l, names := k.run.Ledger(), k.run.Layout().Names
	var facts []string
	for _, at := range k.neededBy(a, named) {
		configured := int(l.Topics[l.Seek(at.Partition).Topic].MinISR[at.Cluster])
		minimum := min(configured, l.Replicas(at.Cluster, at.Partition).Len())
		if l.ISR(at.Cluster, at.Partition).Len() < minimum {
			topic, cluster := names.Topic(at.Partition.Topic), names.Cluster(at.Cluster)
			facts = appendNew(facts, fmt.Sprintf("%s on %s is below its minimum ISR of %d", topic, cluster, minimum))
		}
	}
	return strings.Join(facts, ", and ")
}

// noteTimeouts records the result of BelowMinISR for the steps that an event gives their first timeout.
func (k *Tracker) noteTimeouts(e *event.Event) {
	switch e.Kind {
	case event.AdminReturned, event.ProduceReturned, event.TransactionReturned, event.GroupReturned:
	default:
		return
	}
	if code, _ := typed.Code(e); code != wire.RequestTimedOut {
		return
	}
	for _, call := range k.run.Calls().Of(e.Node) {
		if call.Step == nil || call.Code != wire.RequestTimedOut {
			continue
		}
		key := statementOf(call.Refusal(call.Code))
		if _, known := k.timeouts[key]; !known {
			k.timeouts[key] = k.BelowMinISR(call.Step.Do, nil)
		}
	}
}

// neededBy returns the partitions of internal topics that may have to take a write before a step can finish.
func (k *Tracker) neededBy(a format.Act, named []format.TP) []timeline.PartitionOn {
	layout := k.run.Layout()
	switch a := a.(type) {
	case *format.Produce:
		return k.transactionLog(layout.ClientOn(a.Client, a.To.Cluster))
	case *format.Commit:
		return k.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.Abort:
		return k.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.Leave:
		return k.clientLogs(layout.ClientOn(a.Client, a.On))
	case *format.ResetOffset:
		return k.groupLog(layout.ClientOn(a.Client, a.Partition.Cluster))
	case *format.ResetOffsetWithEpoch:
		return k.neededBy(&a.ResetOffset, named)
	case *format.Until:
		return k.neededByWait(a.Cond, k.awaitedPartitions(a.Cond, named))
	}
	return nil
}

func (k *Tracker) neededByWait(condition format.Condition, awaited []format.TP) []timeline.PartitionOn {
	var awaits any = condition
	if becomes, ok := condition.(format.Becomes); ok {
		awaits = becomes.Expectation
	}
	var needed []timeline.PartitionOn
	switch x := awaits.(type) {
	case format.ISRIs, format.LeaderIs: // only the controller decides these
		return nil
	case format.ReadIs:
		needed = k.neededByReader(x.Client)
	case format.ReadsAre:
		needed = k.neededByReader(x.Client)
	case format.GroupReadIs:
		needed = k.neededByReader(x.Client)
	case format.ExactlyOnce:
		needed = k.neededByReader(x.Client)
	case format.CommittedIs:
		needed = k.clientLogs(k.run.Layout().ClientOn(x.Client, x.TP.Cluster))
	case format.OffsetIs:
		if x.Which == format.LastStable {
			needed = k.logsOfOpenTransactions(x.TP)
		}
	}
	for _, c := range k.copiesBehind(awaited) {
		needed = append(needed, k.neededByTransition(k.read(c.at))...)
	}
	return needed
}

// neededByReader returns what a consumer or processor needs where its latest step has made it read.
func (k *Tracker) neededByReader(client string) []timeline.PartitionOn {
	for _, due := range slices.Backward(k.run.Begun()) {
		switch a := due.Step.Do.(type) {
		case *format.Consume:
			if a.Client != client {
				continue
			}
			needed := k.groupLog(k.run.Layout().ClientOn(client, a.From.Cluster))
			if a.ReadCommitted {
				needed = append(needed, k.logsOfOpenTransactions(a.From)...)
			}
			return needed
		case *format.Process:
			if a.Client == client {
				return append(k.clientLogs(k.run.Layout().ClientOn(client, a.From.Cluster)), k.logsOfOpenTransactions(a.From)...)
			}
		}
	}
	return nil
}

// neededByTransition returns what the partitions of a copy need that have not reached their desired state. Some revisions lower or fence
// the offsets of all groups on the way.
func (k *Tracker) neededByTransition(r reading) (needed []timeline.PartitionOn) {
	layout := k.run.Layout()
	states := k.internalPartitions(r.Cluster, format.StateTopic)
	lowersOffsets, _ := layout.Protocol.LowersOffsets()
	for i, s := range r.states {
		if s.State == targets[r.Desired] {
			continue
		}
		needed = append(needed, states[metadata.Coordinator(layout.Names.Mirror(r.Mirror), r.place(i).Partition, uint16(len(states)))])
		if lowersOffsets {
			needed = append(needed, k.internalPartitions(r.Cluster, format.GroupTopic)...)
		}
	}
	return needed
}

// logsOfOpenTransactions returns the partitions of __transaction_state on the cluster of tp, if a transaction is open in tp.
func (k *Tracker) logsOfOpenTransactions(tp format.TP) []timeline.PartitionOn {
	l, layout := k.run.Ledger(), k.run.Layout()
	c := layout.ClusterOf(tp.Cluster)
	for _, pt := range l.Parts {
		if !layout.Scenario.Covers(tp, layout.TopicName(pt.ID.Topic), int(pt.ID.Index)) || !l.PartWritable(pt, c) {
			continue
		}
		if log := l.LeaderLog(pt, c); log != nil && len(log.Open) > 0 {
			return k.internalPartitions(c, format.TransactionTopic)
		}
	}
	return nil
}

// clientLogs returns the partitions that store a client's group and its transactions on a cluster, as far as it has either.
func (k *Tracker) clientLogs(client id.Node, c id.Cluster) []timeline.PartitionOn {
	return append(k.groupLog(client, c), k.transactionLog(client, c)...)
}

func (k *Tracker) groupLog(client id.Node, c id.Cluster) []timeline.PartitionOn {
	if !k.kindOf(client).HasGroup() {
		return nil
	}
	all := k.internalPartitions(c, format.GroupTopic)
	image := metadata.Image{GroupTopic: &record.TopicRecord{Partitions: uint16(len(all))}}
	p, _ := image.GroupsOf(record.Group{Client: client, Name: k.run.Layout().Names.Node(client)})
	return []timeline.PartitionOn{all[p.Index]}
}

func (k *Tracker) transactionLog(client id.Node, c id.Cluster) []timeline.PartitionOn {
	if !k.kindOf(client).HasTransactions() {
		return nil
	}
	all := k.internalPartitions(c, format.TransactionTopic)
	return []timeline.PartitionOn{all[metadata.TransactionPartition(client, uint16(len(all)))]}
}

func (k *Tracker) kindOf(client id.Node) format.ClientKind {
	layout := k.run.Layout()
	i := slices.IndexFunc(layout.Scenario.Clients, func(x format.Client) bool { return layout.Node[x.Name] == client })
	return layout.Scenario.Clients[i].Kind
}

// internalPartitions returns the partitions of an internal topic by index. There are none if the scenario has no use for the topic.
func (k *Tracker) internalPartitions(c id.Cluster, topic string) (all []timeline.PartitionOn) {
	l := k.run.Ledger()
	for _, p := range l.Partitions() {
		if k.run.Layout().TopicName(p.Topic) == topic && l.Seek(p).In[c].Registered {
			all = append(all, timeline.PartitionOn{Cluster: c, Partition: p})
		}
	}
	return all
}
