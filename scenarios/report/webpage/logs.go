package webpage

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/report/internal/inspect"
)

// partition is the history of one partition's logs on all clusters. It is copied from the checkers' ledger, so that the page
// shows the logs that were judged.
type partition struct {
	Name   string  `json:"name"`
	End    int64   `json:"end"`    // the highest log end offset of the run
	Epochs []int32 `json:"epochs"` // in order of first use, which assigns the colours
	Sides  []side  `json:"sides"`  // by cluster
	States states  `json:"states"`

	id       id.Partition
	contents map[batchKey]content
}

// side is a partition on one cluster.
type side struct {
	Cluster   string                `json:"cluster"`
	Changes   changes[sideStatus]   `json:"changes,omitempty"`
	Replicas  map[id.Node]*replica  `json:"replicas"`
	Consumers map[id.Node]*consumer `json:"consumers"`
}

type sideStatus struct {
	Leader      string `json:"leader"`
	LeaderEpoch int32  `json:"leaderEpoch"`
	State       string `json:"state"`   // empty if the partition was never mirrored here
	Summary     string `json:"summary"` // the state, with the desired state and the refusal of writes
	LME         int32  `json:"lme"`
	LMEOffset   int64  `json:"lmeOffset"` // -1 if the revision stores none
	LMESource   string `json:"lmeSource"` // empty until an LME is stored or looked up
}

type replica struct {
	Broker      string              `json:"broker"`
	Changes     changes[logStatus]  `json:"changes"`
	Truncations changes[truncation] `json:"truncations,omitempty"`
	Batches     []*batch            `json:"batches"` // all that it ever held

	held map[*record.Batch]*batch
}

type logStatus struct {
	Start         int64 `json:"start"`
	End           int64 `json:"end"`
	HighWatermark int64 `json:"highWatermark"`
	InSync        bool  `json:"inSync"`
	Down          bool  `json:"down"`
	OldLeader     bool  `json:"oldLeader,omitempty"` // deposed, and still acting as the leader
}

type truncation struct {
	From    int64   `json:"from"`
	To      int64   `json:"to"`
	Seconds float64 `json:"seconds"`
}

// batch is a batch on one replica, from the event that added it to the event that removed it.
type batch struct {
	content
	Added         uint64  `json:"added"`
	Removed       uint64  `json:"removed,omitempty"`
	Base          int64   `json:"base"`
	Last          int64   `json:"last"`
	Deltas        []int32 `json:"deltas"` // the records that compaction left; null for all
	Epoch         int32   `json:"epoch"`
	Kind          string  `json:"kind"`
	Transactional bool    `json:"transactional,omitempty"`
}

// content identifies a batch across replicas and clusters, before and after compaction.
type content struct {
	ID     int    `json:"content"`
	Origin string `json:"origin"` // the cluster where it was first written
}

type batchKey struct {
	base  int64
	epoch int32
	crc   uint32
}

// changes is a value over time.
type changes[T comparable] []change[T]

type change[T any] struct {
	Index uint64 `json:"index"`
	Value T      `json:"value"`
}

func (c changes[T]) last() (value T) {
	if len(c) > 0 {
		value = c[len(c)-1].Value
	}
	return value
}

func (c *changes[T]) set(index uint64, value T) {
	if len(*c) == 0 || c.last() != value {
		*c = append(*c, change[T]{index, value})
	}
}

// updateLogs copies what an event changed from the ledger.
func (t *trace) updateLogs(e *event.Event) {
	if !t.booted {
		t.booted = true
		for _, p := range t.run.Ledger().Partitions() {
			t.addPartition(p, 0)
		}
	}
	if e.Kind == event.PartitionChanged {
		t.addPartition(e.Partition, e.Index)
	}
	if e.Kind == event.Crashed || e.Kind == event.Started {
		t.down[e.Node] = e.Kind == event.Crashed
		for _, p := range t.Partitions {
			t.updatePartition(p, e)
		}
	} else if e.Kind == event.IntentChanged || e.Kind == event.IntentSeen {
		for _, p := range t.byTopic[e.Partition.Topic] {
			t.updateSide(p, t.run.Layout().Cluster[e.Node], e)
		}
	} else if number, ok := t.numbers[e.Partition]; ok {
		switch e.Kind {
		case event.FetchAnswered, event.MirrorFetched:
			if t.run.Ledger().Was.Resumed.First != nil { // a consumer has skipped records
				t.updatePartition(t.Partitions[number], e)
			}
		case event.Appended, event.HighWatermark:
			t.updateReplica(t.Partitions[number], e.Node, e)
		default:
			t.updatePartition(t.Partitions[number], e)
		}
	}
}

func (t *trace) addPartition(which id.Partition, index uint64) {
	if _, known := t.numbers[which]; known || format.Internal(t.run.Layout().Names.Topic(which.Topic)) {
		return
	}
	p := &partition{Name: t.run.Layout().Names.Partition(which), id: which, contents: map[batchKey]content{}}
	t.byName[p.Name] = append(t.byName[p.Name], p)
	t.byTopic[which.Topic] = append(t.byTopic[which.Topic], p)
	if len(t.byName[p.Name]) > 1 {
		p.Name += " (another topic ID)"
	}
	for _, c := range t.Clusters {
		p.Sides = append(p.Sides, side{Cluster: c.Name, Replicas: map[id.Node]*replica{}, Consumers: map[id.Node]*consumer{}})
	}
	p.States.Sides = make([]snapshots[inspect.Partition], len(t.Clusters))
	p.States.Replicas = make([]snapshots[*inspect.Replica], t.run.Layout().Brokers)
	t.markWhole(p)
	t.numbers[which] = len(t.Partitions)
	t.Partitions = append(t.Partitions, p)
	t.updatePartition(p, &event.Event{Index: index})
}

func (t *trace) updatePartition(p *partition, e *event.Event) {
	for c := range p.Sides {
		t.updateSide(p, id.Cluster(c), e)
		t.updateConsumers(p, id.Cluster(c), e)
	}
	for n := range id.Node(t.run.Layout().Brokers) {
		t.updateReplica(p, n, e)
	}
}

func (t *trace) updateSide(p *partition, c id.Cluster, e *event.Event) {
	leader, epoch := t.run.Ledger().Leader(c, p.id)
	if epoch < 0 {
		return // the cluster does not have the partition
	}
	status := p.Sides[c].Changes.last()
	status.Leader, status.LeaderEpoch, status.State = t.run.Layout().Names.Node(leader), epoch, ""
	if status.Summary = narrate.MirrorState(t.run.Ledger(), c, p.id); status.Summary != "" {
		status.State = t.run.Ledger().State(c, p.id).Name(t.run.Layout().Names)
		if leader != id.None && !t.run.Ledger().PartWritable(t.run.Ledger().Seek(p.id), c) {
			status.Summary += ", read-only"
		}
	}
	switch {
	case e.Kind == event.PositionStored && t.run.Layout().Cluster[e.Node] == c:
		stored := typed.AsPositionStored(e)
		status.setLME(stored.Epoch, stored.Offset, "stored at failover")
	case e.Kind == event.LookupReturned && t.run.Layout().Cluster[e.Node] == c:
		if lookup := typed.AsLookupReturned(e); lookup.Code == wire.OK {
			status.setLME(lookup.Epoch, lookup.Offset, "found at the source")
		}
	}
	p.Sides[c].Changes.set(e.Index, status)
}

func (s *sideStatus) setLME(epoch int32, offset int64, source string) {
	s.LME = epoch
	s.LMEOffset = offset
	s.LMESource = source
}

func (t *trace) updateReplica(p *partition, n id.Node, e *event.Event) {
	log, c := t.run.Ledger().Log(n, p.id), t.run.Layout().Cluster[n]
	if log == nil {
		return
	}
	s := &p.Sides[c]
	r := s.Replicas[n]
	switch {
	case r == nil:
		r = &replica{Broker: t.run.Layout().Names.Node(n), Batches: []*batch{}}
		s.Replicas[n] = r
		p.replaceBatches(r, s.Cluster, log.Batches(), e)
	case e.Node != n:
	case e.Kind == event.Appended:
		p.addBatch(r, s.Cluster, typed.AsAppended(e).Batch, e)
	case e.Kind == event.Truncated:
		p.replaceBatches(r, s.Cluster, log.Batches(), e)
		if cut := typed.AsTruncated(e); cut.LogEnd < cut.LogEndBefore {
			r.Truncations.set(e.Index, truncation{From: cut.LogEndBefore, To: cut.LogEnd, Seconds: seconds(e.At)})
		}
	case slices.Contains([]event.Kind{event.Recovered, event.StartMoved, event.Compacted, event.Refilled, event.ReplicaRemoved}, e.Kind):
		p.replaceBatches(r, s.Cluster, log.Batches(), e)
	}
	p.End = max(p.End, log.End)
	leader, _ := t.run.Ledger().Leader(c, p.id)
	inSync, deposed := t.run.Ledger().ISR(c, p.id).Has(n), n != leader && log.Role == ledger.Leading
	r.Changes.set(e.Index, logStatus{log.Start, log.End, log.HighWatermark, inSync, t.down[n], deposed})
}

// replaceBatches makes a replica hold exactly the given batches from event e on.
func (p *partition) replaceBatches(r *replica, cluster string, batches []*record.Batch, e *event.Event) {
	before := r.held
	r.held = map[*record.Batch]*batch{}
	for _, b := range batches {
		if kept := before[b]; kept != nil {
			r.held[b] = kept
			delete(before, b)
		}
	}
	rewritten := rewrittenBatch(e)
	for _, gone := range before {
		gone.Removed = e.Index
		if rewritten != nil && gone.Base == rewritten.Base {
			p.contents[batchKey{gone.Base, gone.Epoch, rewritten.CRC}] = gone.content
		}
	}
	for _, b := range batches {
		if r.held[b] == nil {
			p.addBatch(r, cluster, b, e)
		}
	}
}

// rewrittenBatch returns the new version of a batch that e has compacted or refilled, or nil.
func rewrittenBatch(e *event.Event) *record.Batch {
	switch e.Kind {
	case event.Compacted:
		return typed.AsCompacted(e).Batch
	case event.Refilled:
		return typed.AsRefilled(e).Batch
	}
	return nil
}

func (p *partition) addBatch(r *replica, cluster string, b *record.Batch, e *event.Event) {
	key := batchKey{b.Base, b.LeaderEpoch, b.CRC}
	if _, known := p.contents[key]; !known {
		p.contents[key] = content{ID: len(p.contents), Origin: cluster}
	}
	if !slices.Contains(p.Epochs, b.LeaderEpoch) {
		p.Epochs = append(p.Epochs, b.LeaderEpoch)
	}
	r.held[b] = &batch{content: p.contents[key], Added: e.Index, Base: b.Base, Last: b.Last, Deltas: b.Deltas, Epoch: b.LeaderEpoch,
		Kind: b.Control.String(), Transactional: b.Transactional}
	r.Batches = append(r.Batches, r.held[b])
}
