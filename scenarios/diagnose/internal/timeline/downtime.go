package timeline

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// downtime measures for how long the writes of one partition are not accepted, once they have been or a cluster has been asked to.
type downtime struct {
	began   bool
	down    bool
	since   id.Duration // if down
	longest id.Duration // of those that have ended
}

func (o *downtime) longestAt(now id.Duration) id.Duration {
	if o.down {
		return max(o.longest, now-o.since)
	}
	return o.longest
}

func (o *downtime) set(down bool, now id.Duration) {
	if down != o.down {
		o.longest, o.down, o.since = o.longestAt(now), down, now
	}
}

// backdate lets the present outage, if there is one, begin no later than the given time.
func (o *downtime) backdate(since id.Duration) {
	if o.down {
		o.since = min(o.since, since)
	}
}

// outages are those of one partition. An old source or a drill's copy that accepts writes does not help production's clients, so each
// cluster is measured on its own too. Only the end of the run tells which of them was in production.
type outages struct {
	on         []downtime // by cluster, wherever production is
	everywhere downtime
	local      []localOutage // oldest first
	authority  id.Cluster    // the ledger's, at the latest measurement
	named      namedOutage

	accepts []Acceptance // now, by cluster, wherever production is
}

// namedOutage measures the cluster that the latest production step has named. It has begun once there is such a step.
type namedOutage struct {
	downtime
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

// localOutage begins when one cluster stops accepting writes. It ends when the cluster accepts them again or deletes the topic, or when
// production moves to another cluster.
type localOutage struct {
	downtime
	cluster      id.Cluster
	inProduction func(later *ledger.Ledger) bool // when it began
}

// measureClusters notes which clusters accept the writes of pt now.
func (all *outages) measureClusters(l *ledger.Ledger, pt *ledger.Part, writable []bool) {
	moved := pt.Loss.Authority != all.authority
	all.authority = pt.Loss.Authority
	all.on = append(all.on, make([]downtime, len(pt.In)-len(all.on))...)
	for c := range id.Cluster(len(pt.In)) {
		on := &all.on[c]
		if on.began && !on.down && !writable[c] {
			all.local = append(all.local, localOutage{downtime{began: true, down: true, since: l.Now}, c, pt.ProductionTest(l, c)})
		}
		on.began = on.began || writable[c]
		on.set(!writable[c], l.Now)
	}
	for i := range all.local {
		o := &all.local[i]
		if writable[o.cluster] || !pt.In[o.cluster].Registered || moved && all.authority != o.cluster {
			o.set(false, l.Now)
		}
	}
}

// backdate applies that cluster c has been refusing writes since an earlier time than was known.
func (all *outages) backdate(c id.Cluster, since id.Duration) {
	all.on[c].backdate(since)
	lastToStop := slices.MaxFunc(all.on, func(a, b downtime) int { return cmp.Compare(a.since, b.since) })
	all.everywhere.backdate(max(since, lastToStop.since))
	for i := range all.local {
		if all.local[i].cluster == c {
			all.local[i].backdate(since)
		}
	}
	if all.named.cluster == c {
		all.named.backdate(since)
	}
}
