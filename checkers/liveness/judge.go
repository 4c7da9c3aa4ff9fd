package liveness

import (
	"cmp"
	"strconv"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/ledger"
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

	// RetryStart is when the partition, or a mirror above it, left a FAILED state in which it was allowed to stay, or 0. It may return
	// to that state, so the outcome is open until the retry ends.
	RetryStart id.Duration
	// TruncatedAt is when the leader of a lagging mirror last truncated, or 0. Copying began again then.
	TruncatedAt id.Duration

	Subject about.Subject // the facts behind Why
}

// Task is one partition on one cluster of which one liveness property is asked.
type Task struct {
	Property property.ID
	Pt       *ledger.Part
	Cp       *ledger.ClusterPart
	Cluster  id.Cluster
	client   id.Node  // ConsumerProgress: the consumer
	read     *reading // and where it reads
	writes   bool     // BecomesWritable: client is a producer, whose writes must be acknowledged
}

// reading is the position of a consumer.
type reading struct {
	next      int64 // -1 if it is not known
	committed bool  // isolation.level=read_committed
}

func (t Task) place() placed { return placed{t.Pt, t.Cluster} }

func (t Task) hasClient() bool { return t.read != nil || t.writes }

// placed is a partition on one cluster.
type placed struct {
	pt      *ledger.Part
	cluster id.Cluster
}

func (p placed) state() *ledger.ClusterPart { return p.pt.In[p.cluster] }

// Pending is everything that is not as the second phase of a run asks for, while the brokers of core are up, and the
// others are down or keep their faults for good. It is ordered by partition, cluster and property.
//
// A cluster without a broker in the core is lost: nothing is asked of it, and no partition is asked to catch up with it.
func (v Judge) Pending() []Pending {
	var list []Pending
	v.Tasks(func(t Task) {
		if p, ok := v.PendingOf(t); ok {
			list = append(list, p)
		}
	})
	return list
}

// PendingOf tells whether t is not done, and says why.
func (v Judge) PendingOf(t Task) (Pending, bool) {
	p := v.judge(t)
	result := Pending{Property: t.Property, Cluster: t.Cluster, Partition: t.Pt.ID}
	if p.status == done {
		return result, false
	}
	result.Why, result.Facts, result.Subject = p.why, [2]string{p.asked, p.found}, p.subject
	result.Accepted, result.Blamed, result.Excuse = p.status == waiting, p.wait.blamed, p.excuse
	result.RetryStart, result.TruncatedAt = v.chainRetryStart(t), p.truncatedAt
	return result, true
}

// Judge judges the liveness properties at the present event. The brokers of core are healthy. The others are down for good, or keep
// running with their faults.
type Judge struct {
	ledger *ledger.Ledger
	core   id.Set
}

// NewJudge returns the judge of l, in which the brokers of core are healthy.
func NewJudge(l *ledger.Ledger, core id.Set) Judge { return Judge{l, core} }

// judge returns how far t has got. Each property has one function, in demands.go.
func (v Judge) judge(t Task) progress {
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

// Tasks yields what the phase demands, ordered by partition, cluster and property.
func (v Judge) Tasks(yield func(Task)) {
	l := v.ledger
	var surviving, blocked uint64 // the clusters with a broker in the core, and those with a partition that cannot go on
	for c := range id.Cluster(l.Clusters) {
		other, _ := v.afflictedBeside(placed{nil, c})
		surviving |= id.Bit64(!v.lost(c)) << c
		blocked |= id.Bit64(other != nil) << c
	}
	for _, slot := range l.Sorted {
		pt := l.Parts[slot]
		for c := range id.Cluster(l.Clusters) {
			if pt.In[c].Registered && surviving&(1<<c) != 0 {
				v.tasksOf(placed{pt, c}, blocked&(1<<c) != 0, yield)
			}
		}
	}
}

// tasksOf yields what the phase demands of p. besideBlocked says that some partition of its cluster cannot go on.
func (v Judge) tasksOf(p placed, besideBlocked bool, yield func(Task)) {
	l, cp := v.ledger, p.state()
	task := func(demand property.ID) Task { return Task{Property: demand, Pt: p.pt, Cp: cp, Cluster: p.cluster} }
	desired := v.desired(p)
	source := l.Metadata.SourceCluster(p.cluster, l.Topic(p.pt).Mirror[p.cluster])
	sourceLost := source != ledger.NoCluster && v.lost(source)
	released := desired == record.WantNone && len(cp.Mirrors) > 0 // its mirror was deleted
	copies := desired == record.WantMirroring && !sourceLost

	yield(task(property.IsrHeals))
	if desired == record.WantStopped || desired != record.WantNone && !sourceLost || released {
		yield(task(property.ReachesDesired))
	}
	sourceHasIt := source == ledger.NoCluster || p.pt.In[source].Registered // a topic that its source has deleted has no lag
	if copies && sourceHasIt && !l.Mirrors.HasFailed(p.pt, p.cluster) {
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
		write.client, write.writes = cp.Timeouts.Client, true
		yield(write)
	}
	if v.preparedTransaction(p) != nil {
		yield(task(property.ConsumerProgress))
	}
	l.Clients.Readers(p.pt, p.cluster, func(consumer id.Node, next int64, readCommitted bool) {
		read := task(property.ConsumerProgress)
		read.client, read.read = consumer, &reading{next, readCommitted}
		yield(read)
	})
}

// lost reports whether no broker of cluster c is in the core.
func (v Judge) lost(c id.Cluster) bool {
	for n := range v.ledger.Metadata.Nodes {
		if v.ledger.Metadata.Nodes[n].Cluster == c && v.core.Has(id.Node(n)) {
			return false
		}
	}
	return true
}

func (v Judge) desired(p placed) record.Desired {
	return v.ledger.Topic(p.pt).Desired[p.cluster]
}

// Site returns the site of a violation of t. Each mirror state, and each reason for being FAILED, is a separate cause.
func (t Task) Site() property.Site {
	site := property.Site{Check: t.Cp.State.String(), Cluster: t.Cluster, Partition: t.Pt.ID}
	if t.Cp.State == record.Failed {
		site.Check += "-" + strconv.Itoa(int(t.Cp.Failure.Reason))
	}
	return site
}
