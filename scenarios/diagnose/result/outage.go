package result

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/lag"
)

// outage measures for how long the writes of one partition are not accepted, once they have been or a cluster has been asked to.
type outage struct {
	began   bool
	down    bool
	since   id.Duration // if down
	longest id.Duration // of those that have ended
}

func (o *outage) longestAt(now id.Duration) id.Duration {
	if o.down {
		return max(o.longest, now-o.since)
	}
	return o.longest
}

func (o *outage) set(down bool, now id.Duration) {
	if down != o.down {
		o.longest, o.down, o.since = o.longestAt(now), down, now
	}
}

// backdate lets the present outage, if there is one, begin no later than the given time.
func (o *outage) backdate(since id.Duration) {
	if o.down {
		o.since = min(o.since, since)
	}
}

// outages are those of one partition. An old source that still accepts writes does not help the clients that have left it, so each
// promoted cluster is measured on its own too. Only the end of the run tells whether its promotion was a drill.
type outages struct {
	on         []outage // by cluster, wherever production is
	everywhere outage
	promoted   []outage // by the ledger's failover
	named      namedOutage

	accepts []lag.Acceptance // now, by cluster, wherever production is
}

// namedOutage measures the cluster that the latest production step has named. It has begun once there is such a step.
type namedOutage struct {
	outage
	cluster   id.Cluster
	failovers int // how many the ledger had at that step
}

// measureNamed notes which clusters accept the writes of pt now. The step stands until a failover that is no drill moves production away.
// The election of a new partition's first leader is no outage.
func (all *outages) measureNamed(pt *ledger.Part, writable []bool, now id.Duration) {
	o := &all.named
	if !o.began {
		return
	}
	movesAway := func(f ledger.Failover) bool { return !f.Undone && f.Destination != o.cluster }
	inProduction := pt.Loss.Authority == o.cluster && !slices.ContainsFunc(pt.Loss.Failovers[o.failovers:], movesAway)
	o.set(inProduction && all.everywhere.began && pt.In[o.cluster].Registered && !writable[o.cluster], now)
}

// measurePromoted notes which clusters accept the writes of pt now.
func (all *outages) measurePromoted(pt *ledger.Part, writable []bool, now id.Duration) {
	failovers := pt.Loss.Failovers
	all.promoted = append(all.promoted, make([]outage, len(failovers)-len(all.promoted))...)
	inProduction := -1
	for i, f := range failovers {
		if !f.Undone && f.Destination == pt.Loss.Authority {
			inProduction = i
		}
	}
	for i, f := range failovers {
		o := &all.promoted[i]
		o.began = o.began || writable[f.Destination]
		o.set(i == inProduction && o.began && !writable[f.Destination], now)
	}
}

// watchOutages looks again at the partitions that an event can make writable or read-only, or whose production it can move.
func (j *Journal) watchOutages(l *ledger.Ledger, e *event.Event) {
	for i := range l.Transitions {
		j.measure(l, l.Seek(l.Transitions[i].Partition))
	}
	switch e.Kind {
	case event.BecameLeader, event.BecameFollower, event.ReplicaFailed, event.ReplicaRemoved, event.WritableChanged,
		event.PartitionChanged, event.StateEntered, event.LookupReturned:
		if pt := l.Seek(e.Partition); pt != nil {
			j.measure(l, pt)
		}
	case event.AdminReturned: // a stop of a stopped topic
		j.measureTopic(l, typed.AsAdminReturned(e).Topic)
	case event.IntentSeen:
		j.measureTopic(l, typed.AsIntentSeen(e).Topic)
	case event.TopicRemoved:
		j.measureTopic(l, typed.AsTopicRemoved(e).Topic)
	case event.ConfigChanged:
		j.measureTopic(l, typed.AsConfigChanged(e).Topic)
	case event.NodeSet:
		j.noteHindrance(l, e.Node, typed.AsNodeSet(e))
	case event.Crashed:
		j.hasHalted = j.hasHalted || typed.AsCrashed(e).Cause == event.FullDiskHalt
		j.noteHindrance(l, e.Node, typed.NodeSet{Hindrance: event.Paused}) // a pause ends with the process
	case event.LinkSet:
		if l.Cluster(e.Node) == l.Cluster(typed.AsLinkSet(e).To) {
			j.measureAll(l)
		}
	case event.ProductionNamed:
		j.noteNamed(l, l.Cluster(e.Node), typed.AsProductionNamed(e).Topic)
	case event.Started, event.ControllerElected:
		j.measureAll(l)
	}
}

// noteNamed applies a production step that names cluster c.
func (j *Journal) noteNamed(l *ledger.Ledger, c id.Cluster, t id.Topic) {
	for p := (id.Partition{Topic: t}); l.Seek(p) != nil; p.Index++ {
		pt := l.Seek(p)
		o := &j.outagesOf(pt).named
		o.began, o.cluster, o.failovers = true, c, len(pt.Loss.Failovers)
	}
	j.measureAll(l)
}

func (j *Journal) outagesOf(pt *ledger.Part) *outages {
	for len(j.outages) <= int(pt.Slot) {
		j.outages = append(j.outages, outages{})
	}
	return &j.outages[pt.Slot]
}

// noteHindrance applies the start or the end of a fault that keeps a running broker from taking writes.
func (j *Journal) noteHindrance(l *ledger.Ledger, n id.Node, set typed.NodeSet) {
	switch {
	case n >= id.MaxBrokers:
	case set.Hindrance == event.DiskFull:
		j.fullDisks = withMember(j.fullDisks, n, set.Begins)
	case set.Hindrance == event.Paused:
		j.frozen = withMember(j.frozen, n, set.Begins)
	}
	j.measureAll(l)
}

func withMember(s id.Set, n id.Node, member bool) id.Set {
	if member {
		return s.With(n)
	}
	return s.Without(n)
}

func (j *Journal) measureAll(l *ledger.Ledger) {
	for _, pt := range l.Parts {
		j.measure(l, pt)
	}
}

func (j *Journal) measureTopic(l *ledger.Ledger, t id.Topic) {
	for p := (id.Partition{Topic: t}); l.Seek(p) != nil; p.Index++ {
		j.measure(l, l.Seek(p))
	}
}

func (j *Journal) measure(l *ledger.Ledger, pt *ledger.Part) {
	topic := l.Topics[pt.Topic]
	if topic.Internal {
		return
	}
	var exists, promoted bool
	writableOn := make([]bool, len(pt.In))
	for c, cp := range pt.In {
		exists = exists || cp.Registered
		promoted = promoted || cp.Registered && topic.Desired[c] == record.WantStopped
		accepts := j.acceptance(l, pt, id.Cluster(c))
		writableOn[c] = accepts == lag.AllWrites
		if accepts != lag.NoWrites && j.frozen.Has(cp.Leader) {
			accepts = lag.NoWrites
		}
		j.lag.SetAcceptance(l, pt.ID, id.Cluster(c), accepts)
		j.noteService(l, pt, id.Cluster(c), accepts)
	}
	writable := slices.Contains(writableOn, true)
	all := j.outagesOf(pt)
	o := &all.everywhere
	o.began = exists && (o.began || writable || promoted)
	o.set(o.began && !writable, l.Now)
	all.measurePromoted(pt, writableOn, l.Now)
	all.measureNamed(pt, writableOn, l.Now)
	all.on = append(all.on, make([]outage, len(pt.In)-len(all.on))...)
	for c, writable := range writableOn {
		all.on[c].set(!writable, l.Now)
	}
	for c := range id.Cluster(len(pt.In)) {
		if since, stalled := j.stalledSince(clusterPart{c, pt.ID}, l.Now); stalled {
			all.backdate(pt, c, since)
		}
	}
}

// backdate applies that cluster c has been refusing the writes of pt since an earlier time than was known.
func (all *outages) backdate(pt *ledger.Part, c id.Cluster, since id.Duration) {
	all.on[c].backdate(since)
	lastToStop := slices.MaxFunc(all.on, func(a, b outage) int { return cmp.Compare(a.since, b.since) })
	all.everywhere.backdate(max(since, lastToStop.since))
	for i, f := range pt.Loss.Failovers {
		if f.Destination == c {
			all.promoted[i].backdate(since)
		}
	}
	if all.named.cluster == c {
		all.named.backdate(since)
	}
}

// outageOf returns the longest time for which production did not accept the writes of pt, and whether it ends that way.
func (j *Journal) outageOf(pt *ledger.Part) (longest id.Duration, endsDown bool) {
	if int(pt.Slot) >= len(j.outages) {
		return 0, false
	}
	all := &j.outages[pt.Slot]
	longest = max(all.everywhere.longestAt(j.clock.time), all.named.longestAt(j.clock.time))
	endsDown = all.everywhere.down || all.named.down
	for i, o := range all.promoted {
		if !pt.Loss.Failovers[i].Undone {
			longest, endsDown = max(longest, o.longestAt(j.clock.time)), endsDown || o.down
		}
	}
	return longest, endsDown
}
