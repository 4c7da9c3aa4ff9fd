package ledger

import (
	"slices"
	"testing"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The clusters of mirroredChain. Node c is the metadata log of cluster c.
const (
	origin id.Cluster = iota
	middle
	checked
	downstream
	sibling
	unconnected
)

const (
	ownClient id.Node = iota + 10
	otherClient
)

var (
	mirroredPartition = id.Partition{Topic: id.NewTopic(origin, 1)}
	otherPartition    = id.Partition{Topic: mirroredPartition.Topic, Index: 1}
	internalPartition = id.Partition{Topic: id.NewTopic(origin, 2)}
)

// mirroredChain mirrors a topic from origin to middle, checked and downstream, and from middle to sibling. checked has a mirror from
// unconnected, for another topic. On origin, ownClient has written offset 0 as producer 7, and otherClient offset 1 as producer 8.
func mirroredChain() *Ledger {
	l := NewLedger(Topology{Cluster: []id.Cluster{origin, middle, checked, downstream, sibling, unconnected}})
	fold := func(c id.Cluster, e event.Event) {
		e.Node = id.Node(c)
		l.Fold(&e)
	}
	mirror := func(m id.Mirror, from, to id.Cluster, topic id.Topic) {
		fold(to, typed.MirrorCreated{Mirror: m, Source: from}.Pack())
		fold(to, typed.IntentChanged{Topic: topic, Mirror: m, Desired: record.WantMirroring}.Pack())
	}
	mirror(1, origin, middle, mirroredPartition.Topic)
	mirror(1, middle, checked, mirroredPartition.Topic)
	mirror(1, checked, downstream, mirroredPartition.Topic)
	mirror(1, middle, sibling, mirroredPartition.Topic)
	mirror(2, unconnected, checked, id.NewTopic(unconnected, 1))
	fold(origin, typed.TopicCreated{Topic: internalPartition.Topic, Flags: event.TransactionStateTopic}.Pack())
	for i, client := range []id.Node{ownClient, otherClient} {
		offset, producer := int64(i), int64(7+i)
		l.addPart(mirroredPartition).In[origin].History.Add(&record.Batch{Base: offset, Last: offset, ProducerID: producer,
			Transactional: true}, -1)
		added := record.Transaction{Client: client, ProducerID: producer, Partitions: []id.Partition{mirroredPartition}}
		l.addPart(internalPartition).In[origin].History.Add(record.NewTransactions([]record.Transaction{added}).At(offset, 0), -1)
	}
	return l
}

func (l *Ledger) damageBatch(c id.Cluster, p id.Partition, b *record.Batch) {
	l.damageAt(1, c, p, b)
}

func (l *Ledger) damageAt(index uint64, c id.Cluster, p id.Partition, b *record.Batch) {
	l.Histories.track(l.addPart(p), c, &event.Event{Index: index}).damage(b, " removed ")
}

func TestDamageCountsOnlyUpstream(t *testing.T) {
	at := depend.At(checked, mirroredPartition)
	for c, want := range []bool{origin: true, middle: true, checked: true, downstream: false, sibling: false, unconnected: false} {
		l := mirroredChain()
		l.damageBatch(id.Cluster(c), mirroredPartition, &record.Batch{})
		l.damageBatch(id.Cluster(c), internalPartition, stateOf(1, mirroredPartition))
		l.damageBatch(id.Cluster(c), internalPartition, groupRecord(record.OffsetCommit, ownClient, mirroredPartition))
		for _, d := range []depend.Dependency{at.Log(committed.Any), at.MirrorStates(), at.Offset(ownClient)} {
			if got := l.Histories.DamageTo(d) != ""; got != want {
				t.Errorf("damage on cluster %d counts for a dependency of kind %d: %t, want %t", c, depend.SelectorOf(d).Kind, got, want)
			}
		}
		if got := l.Histories.DamageTo(at.MirrorEntry(1)) != ""; got != (id.Cluster(c) == checked) {
			t.Errorf("damage on cluster %d counts for the entry of cluster %d: %t", c, checked, got)
		}
	}
}

func stateOf(m id.Mirror, p id.Partition) *record.Batch {
	return &record.Batch{States: []record.MirrorState{{Mirror: m, Partition: p}}}
}

func groupRecord(kind record.GroupKind, group id.Node, p id.Partition) *record.Batch {
	return &record.Batch{Groups: []record.GroupRecord{{Kind: kind, Group: record.Group{Client: group}, Partition: p}}}
}

func transactionOf(client id.Node) *record.Batch {
	return &record.Batch{Transactions: []record.Transaction{{Client: client}}}
}

// Each damaged record counts for the listed dependencies, and for no other.
func TestDamageCountsOnlyForItsKey(t *testing.T) {
	at := depend.At(origin, mirroredPartition)
	dependencies := map[string]depend.Dependency{
		"log":        at.Log(committed.Any),
		"states":     at.MirrorStates(),
		"entry":      at.MirrorEntry(1),
		"id":         at.TransactionalID(ownClient),
		"producer":   at.Producer(7),
		"producers":  at.Producers(),
		"writers":    at.Writers(committed.Offsets(0, 0)),
		"offset":     at.Offset(ownClient),
		"membership": at.Membership(ownClient),
	}
	for _, c := range []struct {
		name    string
		damaged *record.Batch
		counts  []string
	}{
		{"the mirror state", stateOf(1, mirroredPartition), []string{"states", "entry"}},
		{"the state under another mirror", stateOf(2, mirroredPartition), []string{"states"}},
		{"another partition's state", stateOf(1, otherPartition), nil},
		{"the transactional id", transactionOf(ownClient), []string{"id", "producer", "producers", "writers", "offset"}},
		{"another transactional id of the partition", transactionOf(otherClient), []string{"producers"}},
		{"a transactional id that never wrote to the partition", transactionOf(otherClient + 1), nil},
		{"a transaction record without a key", transactionOf(0), []string{"id", "producer", "producers", "writers"}},
		{"the group's offset", groupRecord(record.OffsetCommit, ownClient, mirroredPartition), []string{"offset"}},
		{"its offset for another partition", groupRecord(record.OffsetCommit, ownClient, otherPartition), nil},
		{"another group's offset", groupRecord(record.OffsetCommit, otherClient, mirroredPartition), nil},
		{"the offset fence", groupRecord(record.OffsetFence, 0, mirroredPartition), []string{"offset"}},
		{"another partition's fence", groupRecord(record.OffsetFence, 0, otherPartition), nil},
		{"the group's membership", groupRecord(record.GroupMetadata, ownClient, id.Partition{}), []string{"membership"}},
		{"another group's membership", groupRecord(record.GroupMetadata, otherClient, id.Partition{}), nil},
		{"a group record without a key", groupRecord(0, 0, id.Partition{}), []string{"offset", "membership"}},
	} {
		l := mirroredChain()
		l.damageBatch(origin, internalPartition, c.damaged)
		for name, d := range dependencies {
			if got, want := l.Histories.DamageTo(d) != "", slices.Contains(c.counts, name); got != want {
				t.Errorf("damage to %s counts for %s: %t, want %t", c.name, name, got, want)
			}
		}
	}
}

func TestCloneIsolatesUpstreamClusters(t *testing.T) {
	l := mirroredChain()
	l.damageBatch(unconnected, mirroredPartition, &record.Batch{})
	clone := l.Clone()
	start := typed.IntentChanged{Topic: mirroredPartition.Topic, Mirror: 2, Desired: record.WantMirroring}.Pack()
	start.Node = id.Node(checked)
	clone.Fold(&start)
	log := depend.At(checked, mirroredPartition).Log(committed.Any)
	if l.Histories.DamageTo(log) != "" || clone.Histories.DamageTo(log) == "" {
		t.Errorf("the damage is %q in the original and %q in the clone, want it only in the clone", l.Histories.DamageTo(log),
			clone.Histories.DamageTo(log))
	}
}

func TestDamageToAPartitionThatNoEventHasNamed(t *testing.T) {
	l := mirroredChain()
	l.damageBatch(origin, mirroredPartition, &record.Batch{})
	if why := l.Histories.DamageTo(depend.At(checked, otherPartition).Log(committed.Any)); why != "" {
		t.Error(why)
	}
}
