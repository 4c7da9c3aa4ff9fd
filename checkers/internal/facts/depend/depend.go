package depend

import (
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Place is a partition on one cluster.
type Place struct {
	Cluster   id.Cluster
	Partition id.Partition
	Observed  uint64 // the event at which the check observed it; 0 for the present
}

// At returns partition p on cluster c.
func At(c id.Cluster, p id.Partition) Place { return Place{Cluster: c, Partition: p} }

// AsOf returns the place as it was observed at an earlier event. Later damage does not count for its dependencies.
func (p Place) AsOf(index uint64) Place {
	p.Observed = index
	return p
}

// Kind says where the data of a Dependency is stored, and by which key it is found.
type Kind uint8

// The kinds. Each is described at the method of Place that returns it.
const (
	OnLog Kind = iota
	OnMirrorState
	OnTransactionalID
	OnProducer
	OnWriters
	OnOffset
	OnMembership
)

// Dependency is some batches of a partition, or some keys of an internal topic. It is opaque, to stay out of the public API.
type Dependency struct{ selector Selector }

// SelectorOf returns the description of d.
func SelectorOf(d Dependency) Selector { return d.selector }

// AsOf is like [Place.AsOf] for one dependency.
func AsOf(d Dependency, index uint64) Dependency {
	d.selector.Observed = index
	return d
}

// Since returns d as the input of an operation that began at an event. Earlier damage to a log is part of that input, and does not count.
// Earlier damage to a mirror state or a group's offset counts unless that key had been stored again by then, because a node notices such
// a loss only when it next reads the key. A lost transaction state always counts, because its transaction may stay open.
func Since(d Dependency, began uint64) Dependency {
	d.selector.Began = began
	return d
}

// sinceFirstRead is like Since, from the first event at which a consumer or its group had anything to do with any partition.
func sinceFirstRead(d Dependency, consumer id.Node) Dependency {
	d.selector.Reader, d.selector.SinceReader = consumer, true
	return d
}

// SeenFrom returns d as it is seen through the copy of a partition at p. Damage to d counts only if it can have reached p.
func SeenFrom(d Dependency, p Place) Dependency {
	d.selector.Only, d.selector.Upstream = 1<<d.selector.Cluster, true
	d.selector.Place = p
	return d
}

// Selector describes the data of a Dependency.
type Selector struct {
	Place
	Kind     Kind
	Upstream bool   // the data on the upstream clusters counts too
	Only     uint64 // if not 0, the bit set of the clusters whose data counts

	Began       uint64  // see Since
	SinceReader bool    // Began is the first event of Reader
	Reader      id.Node // see sinceFirstRead

	Batches    committed.Evidence // of OnLog and OnWriters; of OnMirrorState, if set, Began is no earlier than their first commit
	Mirror     id.Mirror          // of OnMirrorState; 0 for every mirror
	Client     id.Node            // the transactional id or the group
	ProducerID int64              // of OnProducer; record.NoProducer for every producer
}

// Log is the selected batches of the partition, here and upstream.
func (p Place) Log(batches committed.Evidence) Dependency {
	return Dependency{Selector{Place: p, Kind: OnLog, Upstream: true, Batches: batches}}
}

// MirrorStates is the partition's states and last mirrored epochs under every mirror, here and upstream. They decide where its log is
// truncated, and when it is writable.
func (p Place) MirrorStates() Dependency {
	return Dependency{Selector{Place: p, Kind: OnMirrorState, Upstream: true}}
}

// MirrorEntry is the partition's state and last mirrored epoch under one mirror of this cluster.
func (p Place) MirrorEntry(m id.Mirror) Dependency {
	return Dependency{Selector{Place: p, Kind: OnMirrorState, Mirror: m}}
}

// TransactionalID is the transaction state of a client on this cluster.
func (p Place) TransactionalID(client id.Node) Dependency {
	return Dependency{Selector{Place: p, Kind: OnTransactionalID, Client: client}}
}

// Producer is the state of the transactional id that has added the partition to a transaction under that producer id, here or upstream.
func (p Place) Producer(producerID int64) Dependency {
	return Dependency{Selector{Place: p, Kind: OnProducer, Upstream: true, ProducerID: producerID}}
}

// Producers is like Producer for every producer id. It stands for a transaction whose batches have been deleted.
func (p Place) Producers() Dependency { return p.Producer(record.NoProducer) }

// Writers is the state of the transactional ids that wrote the selected batches, each on the cluster to which it wrote them.
func (p Place) Writers(batches committed.Evidence) Dependency {
	return Dependency{Selector{Place: p, Kind: OnWriters, Upstream: true, Batches: batches}}
}

// Offset is a group's committed offset for the partition and the partition's offset fence, here and upstream.
func (p Place) Offset(group id.Node) Dependency {
	return Dependency{Selector{Place: p, Kind: OnOffset, Upstream: true, Client: group}}
}

// Membership is the generation and the member of a group on this cluster.
func (p Place) Membership(group id.Node) Dependency {
	return Dependency{Selector{Place: p, Kind: OnMembership, Client: group}}
}

// Reading is what a group or a processor needs of a partition to get the selected batches right: those batches since it first ran, and
// the mirror state since it first ran and the first of them was committed.
func (p Place) Reading(consumer id.Node, batches committed.Evidence) []Dependency {
	states := p.MirrorStates()
	states.selector.Batches = batches
	return []Dependency{sinceFirstRead(p.Log(batches), consumer), sinceFirstRead(states, consumer)}
}

// Position is what a group's committed offset rests on: the batches on either side of it, and the stored offset.
func (p Place) Position(group id.Node, offset int64) []Dependency {
	return append(p.Reading(group, committed.Offsets(offset-1, offset)), p.Offset(group))
}

// Processing is what a processor needs of one of its inputs or outputs: the selected batches, and its offset.
func (p Place) Processing(processor id.Node, batches committed.Evidence) []Dependency {
	return append(p.Reading(processor, batches), p.Offset(processor))
}

// HasCluster reports whether d includes data on cluster c, provided that the data can reach the cluster of d.
func (d Selector) HasCluster(c id.Cluster) bool {
	return (d.Upstream || c == d.Cluster) && (d.Only == 0 || d.Only&(1<<c) != 0)
}

// HasState reports whether d includes a record of __mirror_state.
func (d Selector) HasState(s record.MirrorState) bool {
	return d.Kind == OnMirrorState && s.Partition == d.Partition && (d.Mirror == 0 || s.Mirror == d.Mirror)
}

// HasGroupRecord reports whether d includes a record of __consumer_offsets. A history file that only counts those records does not give
// their keys, so each may be the one.
func (d Selector) HasGroupRecord(g record.GroupRecord) bool {
	switch g.Kind {
	case record.OffsetCommit:
		return d.Kind == OnOffset && g.Partition == d.Partition && g.Group.Client == d.Client
	case record.OffsetFence:
		return d.Kind == OnOffset && g.Partition == d.Partition
	case record.GroupMetadata:
		return d.Kind == OnMembership && g.Group.Client == d.Client
	}
	return d.Kind == OnOffset || d.Kind == OnMembership
}
