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

// outages are those of one partition. An old source that still accepts writes does not help the clients that have left it, so each
// promoted cluster is measured on its own too. Only the end of the run tells whether its promotion was a drill.
type outages struct {
	on         []downtime // by cluster, wherever production is
	everywhere downtime
	promoted   []downtime // by the ledger's failover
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

// measurePromoted notes which clusters accept the writes of pt now.
func (all *outages) measurePromoted(pt *ledger.Part, writable []bool, now id.Duration) {
	failovers := pt.Loss.Failovers
	all.promoted = append(all.promoted, make([]downtime, len(failovers)-len(all.promoted))...)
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

// backdate applies that cluster c has been refusing the writes of pt since an earlier time than was known.
func (all *outages) backdate(pt *ledger.Part, c id.Cluster, since id.Duration) {
	all.on[c].backdate(since)
	lastToStop := slices.MaxFunc(all.on, func(a, b downtime) int { return cmp.Compare(a.since, b.since) })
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
