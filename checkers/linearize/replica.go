package linearize

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// partition is a topic partition on one cluster.
type partition struct {
	cluster      id.Cluster
	id           id.Partition
	incarnations []*incarnation   // oldest first
	deleted      uint64           // the event that last deleted the topic
	leader       id.Node          // according to the metadata log
	since        int32            // the leader epoch since which it has led without interruption
	replicas     []*replica       // by node
	entries      []*crossEntry    // one for each mirror
	cleaned      map[batchID]bool // changed or removed by a cleaner; shared by all clusters, because mirrors copy the result
	damaged      bool             // a fault outside the fault model has removed committed batches of its log or of its mirror state
	clients
}

// incarnation is a partition from the creation of its topic to the deletion.
type incarnation struct {
	created   uint64
	elected   map[term]uint64  // the event that began each term
	unclean   []int32          // leader epochs
	faulted   bool             // a leader was elected uncleanly, or after losing records with the power
	log       *branch          // the current branch
	leader    *replica         // the newest that has taken office
	epoch     int32            // its leader epoch
	truncated map[batchID]bool // removed on purpose by a leader, and not committed since
}

type term struct {
	leader id.Node
	epoch  int32
}

type batchID struct {
	base  int64
	epoch int32
}

func idOf(b *record.Batch) batchID { return batchID{b.Base, b.LeaderEpoch} }

// crossLog is the known part of a log. Elements of Chain are never overwritten, so a copy is a snapshot.
type crossLog struct {
	Chain      []*record.Batch // in offset order
	start, end int64
}

// index returns the position of the first batch that ends at or after an offset.
func (s *crossLog) index(offset int64) int {
	return sort.Search(len(s.Chain), func(i int) bool { return s.Chain[i].Last >= offset })
}

func (s *crossLog) from(offset int64) []*record.Batch { return s.Chain[s.index(offset):] }

func (s *crossLog) add(b *record.Batch) { s.Chain, s.end = append(s.Chain, b), b.Last+1 }

func (s *crossLog) trim(start int64) { s.Chain, s.start = s.from(start), max(s.start, start) }

func (s *crossLog) truncate(end int64) {
	s.Chain, s.start, s.end = slices.Clip(s.Chain[:s.index(end)]), min(s.start, end), end
}

// missing returns the batches of a between two offsets that b lacks, other than by retention or compaction.
func (p *partition) missing(a, b *crossLog, from, to int64) (list []*record.Batch) {
	rest := b.from(from)
	for _, x := range a.from(max(from, b.start)) {
		if x.Base >= to {
			break
		}
		for len(rest) > 0 && rest[0].Base < x.Base {
			rest = rest[1:]
		}
		if (len(rest) == 0 || !rest[0].Same(x)) && !p.cleaned[idOf(x)] {
			list = append(list, x)
		}
	}
	return list
}

// divergence returns the offset of the first batch between from and to in which two logs differ, or else to.
func (p *partition) divergence(a, b *crossLog, from, to int64) int64 {
	for _, x := range append(p.missing(a, b, from, to), p.missing(b, a, from, to)...) {
		to = min(to, x.Base)
	}
	return to
}

// replica is one broker's copy of a partition.
type replica struct {
	crossLog
	node      id.Node
	opened    uint64  // the event at which the broker created or recovered it
	leads     *branch // the branch that it commits to; nil unless it acts as leader
	elected   uint64  // the event that began its term: the broker has seen the metadata up to there
	mirroring bool    // a mirror may truncate it
	powerLost bool    // since it was last recovered
	lostEnd   int64   // its end before a power loss shortened it; 0 once it has caught up
}

func (c *CrossCheck) partition(cl id.Cluster, name id.Partition) *partition {
	var cleaned map[batchID]bool
	for _, p := range c.byName[name.Word()] {
		if cleaned = p.cleaned; p.cluster == cl {
			return p
		}
	}
	if cleaned == nil {
		cleaned = map[batchID]bool{}
	}
	p := &partition{
		cluster:  cl,
		id:       name,
		leader:   id.None,
		replicas: make([]*replica, len(c.Topology.Cluster)),
		cleaned:  cleaned,
		clients:  newClients(),
	}
	p.create(0)
	c.partitions, c.byName[name.Word()] = append(c.partitions, p), append(c.byName[name.Word()], p)
	return p
}

func (p *partition) create(at uint64) {
	in := &incarnation{created: at, elected: map[term]uint64{}, truncated: map[batchID]bool{}}
	in.log = &branch{partition: p, in: in}
	p.incarnations = append(p.incarnations, in)
}

func (p *partition) newest() *incarnation { return p.incarnations[len(p.incarnations)-1] }

// changed follows the partition's registration in the metadata log.
func (p *partition) changed(change typed.PartitionChanged, at uint64) {
	if p.newest().created < p.deleted {
		p.create(at)
	}
	in := p.newest()
	if t := (term{change.Leader, change.LeaderEpoch}); in.elected[t] == 0 {
		in.elected[t] = at
	}
	if p.leader != change.Leader {
		p.leader, p.since = change.Leader, change.LeaderEpoch
	}
	if change.Cause == event.UncleanElection {
		in.unclean = append(in.unclean, change.LeaderEpoch)
	}
}

// incarnationOf returns the newest incarnation that has the term and is older than the replica.
func (p *partition) incarnationOf(r *replica, t term) *incarnation {
	for _, in := range slices.Backward(p.incarnations) {
		if in.created <= r.opened && in.elected[t] > 0 {
			return in
		}
	}
	return p.newest()
}

func (c *CrossCheck) observeReplica(cl id.Cluster, e *event.Event) {
	switch e.Kind {
	case event.ReplicaReported, event.EpochReported, event.ProducerReported, event.IntentSeen:
		return // they change no log, and must not open a replica
	}
	p := c.partition(cl, e.Partition)
	r := p.replicas[e.Node]
	if r == nil {
		r = &replica{node: e.Node, opened: e.Index}
		p.replicas[e.Node] = r
	}
	switch e.Kind {
	case event.Recovered:
		recovered := typed.AsRecovered(e)
		if r.powerLost && recovered.LogEnd < r.end {
			r.lostEnd = max(r.lostEnd, r.end)
		}
		r.leads, r.powerLost = nil, false
		r.opened = e.Index
		r.truncate(recovered.LogEnd)
		p.startMoved(r, recovered.LogStart)
	case event.BecameLeader:
		c.lead(p, r, e)
	case event.BecameFollower, event.ReplicaFailed:
		r.leads = nil
	case event.ReplicaRemoved:
		r.leads, p.replicas[e.Node] = nil, nil
	case event.Appended:
		c.appended(p, r, e)
	case event.Truncated:
		c.truncated(p, r, typed.AsTruncated(e), e.Index)
	case event.Compacted:
		p.compacted(r, typed.AsCompacted(e))
	case event.Refilled:
		r.refilled(typed.AsRefilled(e).Batch)
	case event.StartMoved:
		p.startMoved(r, typed.AsStartMoved(e).LogStart)
	case event.HighWatermark:
		if r.leads != nil {
			c.commit(r, typed.AsHighWatermark(e).HighWatermark, e)
		}
	case event.FetchAnswered:
		p.fetchAnswered(r, typed.AsFetchAnswered(e), e.Index)
	}
}

func (c *CrossCheck) appended(p *partition, r *replica, e *event.Event) {
	appended := typed.AsAppended(e)
	b := appended.Batch
	switch appended.Origin {
	case event.FromClient:
		p.validate(r, b)
	case event.FromInternal:
		c.appendStates(p, r, b, e.Index)
	}
	if b.Base < r.end {
		r.truncate(b.Base)
	}
	r.add(b)
	if r.end >= r.lostEnd {
		r.lostEnd = 0
	}
}

// truncated follows a truncation. Only a mirror may make a leader remove committed batches.
func (c *CrossCheck) truncated(p *partition, r *replica, truncation typed.Truncated, at uint64) {
	cause, keep := truncation.Cause, truncation.LogEnd
	if cause == event.RestartedAt {
		keep = 0
	}
	if o := r.leads; o != nil && (r.mirroring || cause == event.AlignedToLME || cause == event.CutToLastStable) {
		for _, b := range r.from(keep) {
			o.in.truncated[idOf(b)] = true
		}
		for _, other := range p.replicas { // a follower may still have batches that this leader had deleted
			if other == nil {
				continue
			}
			for _, b := range other.Chain[other.index(min(keep, r.start)):other.index(r.start)] {
				o.in.truncated[idOf(b)] = true
			}
		}
		c.fork(r, min(keep, o.end), at)
	}
	r.truncate(keep)
	if cause == event.RestartedAt {
		r.end = truncation.LogEnd
		p.startMoved(r, truncation.LogEnd)
	}
}

func (p *partition) compacted(r *replica, compacted typed.Compacted) {
	if i := r.index(compacted.BaseOffset); i < len(r.Chain) && r.Chain[i].Base == compacted.BaseOffset {
		p.cleaned[idOf(r.Chain[i])] = true
		r.Chain = slices.Clone(r.Chain)
		r.Chain[i] = compacted.Batch
		if compacted.Batch == nil {
			r.Chain = slices.Delete(r.Chain, i, i+1)
		}
	}
}

// refilled puts b into a compaction gap, or in place of what was left of it.
func (r *replica) refilled(b *record.Batch) {
	from, to := r.index(b.Base), r.index(b.Last+1)
	r.Chain = slices.Concat(r.Chain[:from], []*record.Batch{b}, r.Chain[to:])
}

func (p *partition) startMoved(r *replica, start int64) {
	if r.trim(start); r.leads != nil {
		r.leads.trim(start)
	}
	p.expire(start)
}
