package ledger

import (
	"cmp"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Pending is a partition of which a liveness property does not hold yet, and why.
type Pending struct {
	Property  property.ID
	Cluster   id.Cluster
	Partition id.Partition
	Why       string    // what follows "B/t-0 "
	Facts     [2]string // what is asked for, and what is so
	Accepted  bool      // the wait is one that the design accepts (section 13): a limit, and no violation
	Excuse    string    // why nothing is promised of it: the run went beyond the budget of faults; "" if it did not

	// Blamed has the brokers outside the core whose faults are taken for the cause of an accepted wait. The liveness phase tests that.
	Blamed id.Set

	// RetryStart is when the partition left a FAILED state in which it was allowed to stay, or 0. It may return to that state, so the
	// outcome is open until the retry ends.
	RetryStart id.Duration
	// TruncatedAt is when the leader of a lagging mirror last truncated, or 0. Copying began again then.
	TruncatedAt id.Duration

	Subject about.Subject // the facts behind Why
}

// Task is one partition on one cluster of which one liveness property is asked.
type Task struct {
	Property property.ID
	Pt       *Part
	Cp       *ClusterPart
	Cluster  id.Cluster
	client   id.Node    // ConsumerProgress: the consumer
	read     *readState // and its reading
	writes   bool       // BecomesWritable: client is a producer, whose writes must be acknowledged
}

func (t Task) place() placed { return placed{t.Pt, t.Cluster} }

func (t Task) hasClient() bool { return t.read != nil || t.writes }

// placed is a partition on one cluster.
type placed struct {
	pt      *Part
	cluster id.Cluster
}

func (p placed) state() *ClusterPart { return p.pt.In[p.cluster] }

// Pending is everything that is not as the second phase of a run asks for, while the brokers of core are up, and the
// others are down or keep their faults for good. It is ordered by partition, cluster and property.
//
// A cluster without a broker in the core is lost: nothing is asked of it, and no partition is asked to catch up with it.
func (l *Ledger) Pending(core id.Set) []Pending {
	var list []Pending
	l.Tasks(core, func(t Task) {
		if p, ok := l.PendingOf(t, core); ok {
			list = append(list, p)
		}
	})
	return list
}

// Tasks are what the second phase asks of each partition.
func (l *Ledger) Tasks(core id.Set, yield func(Task)) { liveness{l, core}.tasks(yield) }

// PendingOf tells whether t is not done, and says why.
func (l *Ledger) PendingOf(t Task, core id.Set) (Pending, bool) {
	v := liveness{l, core}
	p := v.judge(t)
	result := Pending{Property: t.Property, Cluster: t.Cluster, Partition: t.Pt.ID}
	if p.status == done {
		return result, false
	}
	result.Why, result.Facts, result.Subject = p.why, [2]string{p.asked, p.found}, p.subject
	result.Accepted, result.Blamed, result.Excuse = p.status == waiting, p.wait.blamed, p.excuse
	result.RetryStart, result.TruncatedAt = v.optionalRetryStart(t), p.truncatedAt
	return result, true
}

// liveness judges the liveness properties at the present event. The brokers of core are healthy. The others are down for good, or keep
// running with their faults.
type liveness struct {
	ledger *Ledger
	core   id.Set
}

// judge returns how far t has got. Each property has one function, in demands.go.
func (v liveness) judge(t Task) progress {
	var p progress
	switch t.Property {
	case property.IsrHeals:
		p = v.isrHeals(t)
	case property.ReachesDesired:
		p = v.reachesDesired(t)
	case property.LagDrains:
		p = v.lagDrains(t)
	case property.FaultIsolation:
		p = v.faultIsolation(t)
	case property.BecomesWritable:
		p = v.becomesWritable(t)
	case property.ConsumerProgress:
		p = v.consumerProgress(t)
	}
	if p.status == done {
		return p
	}
	p.excuse = cmp.Or(p.excuse, v.damageToReplication(t))
	if blamed, obstacle := v.obstacles(t); blamed != 0 {
		p.why += "; " + obstacle
		return p.waitingFor(wait{lastingFault, blamed | p.wait.blamed})
	}
	return p
}

// tasks yields what the phase demands, ordered by partition, cluster and property.
func (v liveness) tasks(yield func(Task)) {
	l := v.ledger
	var surviving, blocked uint64 // the clusters with a broker in the core, and those with a partition that cannot go on
	for c := range id.Cluster(l.Clusters) {
		other, _ := v.afflictedBeside(placed{nil, c})
		surviving, blocked = withCluster(surviving, c, !v.lost(c)), withCluster(blocked, c, other != nil)
	}
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		for c := range id.Cluster(l.Clusters) {
			if pt.In[c].Registered && surviving&(1<<c) != 0 {
				v.tasksOf(placed{pt, c}, blocked&(1<<c) != 0, yield)
			}
		}
	}
}

// tasksOf yields what the phase demands of p. besideBlocked says that some partition of its cluster cannot go on.
func (v liveness) tasksOf(p placed, besideBlocked bool, yield func(Task)) {
	l, cp := v.ledger, p.state()
	task := func(demand property.ID) Task { return Task{Property: demand, Pt: p.pt, Cp: cp, Cluster: p.cluster} }
	desired := v.desired(p)
	source := l.SourceCluster(p.cluster, l.Topics[p.pt.Topic].Mirror[p.cluster])
	sourceLost := source != NoCluster && v.lost(source)
	released := desired == record.WantNone && len(cp.Mirrors) > 0 // its mirror was deleted
	copies := desired == record.WantMirroring && !sourceLost

	yield(task(property.IsrHeals))
	if desired == record.WantStopped || desired != record.WantNone && !sourceLost || released {
		yield(task(property.ReachesDesired))
	}
	sourceHasIt := source == NoCluster || p.pt.In[source].Registered // a topic that its source has deleted has no lag
	if copies && sourceHasIt && !l.failed(p.pt, p.cluster) {
		yield(task(property.LagDrains))
	}
	if copies && besideBlocked && v.affliction(p) == "" {
		yield(task(property.FaultIsolation))
	}
	if desired == record.WantStopped || released {
		yield(task(property.BecomesWritable))
	}
	if v.starvesProducer(p) {
		write := task(property.BecomesWritable)
		write.client, write.writes = cp.timeouts.client, true
		yield(write)
	}
	if v.preparedTransaction(p) != nil {
		yield(task(property.ConsumerProgress))
	}
	v.readers(p, func(consumer id.Node, r *readState) {
		read := task(property.ConsumerProgress)
		read.client, read.read = consumer, r
		yield(read)
	})
}

// readers yields the consumers that go on reading p. One that has reported an error has stopped, and so has one that has left its group.
func (v liveness) readers(p placed, yield func(id.Node, *readState)) {
	for n, k := range v.ledger.Clients {
		if k == nil || v.ledger.Nodes[n].Down {
			continue
		}
		for i := range k.reads {
			if r := &k.reads[i]; r.slot == p.pt.Slot && r.cluster == p.cluster && !r.given && !r.left {
				yield(id.Node(n), r)
			}
		}
	}
}

// lost reports whether no broker of cluster c is in the core.
func (v liveness) lost(c id.Cluster) bool {
	for n := range v.ledger.Nodes {
		if v.ledger.Nodes[n].Cluster == c && v.core.Has(id.Node(n)) {
			return false
		}
	}
	return true
}

func (v liveness) desired(p placed) record.Desired {
	return v.ledger.Topics[p.pt.Topic].Desired[p.cluster]
}
