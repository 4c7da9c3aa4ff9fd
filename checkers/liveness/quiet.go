package liveness

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Quiet tells whether nothing is left to do: no operation of a client is pending; every live ISR member of every
// partition stands at the leader's log end, with its high watermark there; every mirrored partition is in the state that
// is wanted of it; mirroring ones have a known lag of 0, and leaders of stopped ones take client writes. If not, the
// string says in words what is still pending.
func Quiet(l *ledger.Ledger) (bool, string) {
	if client, busy := l.Clients.Busy(); busy {
		return false, "a request from " + l.Name(client) + " is still in flight"
	}
	if x, found := firstUnsettled(l, 0); found {
		return false, l.Where(x.part, x.cluster) + " " + x.why
	}
	return true, ""
}

// QuietFrom is [Quiet] without the message, for a caller that asks after every event. Pass 0 as the first hint, and then the
// hint that the previous call returned. The search resumes at the partition that was unsettled then, so it does not pay for the settled
// ones again. The hint affects only the cost: every value gives the same answer.
func QuietFrom(l *ledger.Ledger, hint uint) (quiet bool, next uint) {
	if _, busy := l.Clients.Busy(); busy {
		return false, hint
	}
	if x, found := firstUnsettled(l, hint); found {
		return false, x.position
	}
	return true, hint
}

// unsettledPart is a partition that still has work to do on one cluster.
type unsettledPart struct {
	position uint // in Ledger.Sorted
	part     *ledger.Part
	cluster  id.Cluster
	why      string
}

// firstUnsettled searches Ledger.Sorted from position start and wraps around, so it covers every partition wherever it starts.
func firstUnsettled(l *ledger.Ledger, start uint) (x unsettledPart, found bool) {
	count := uint(len(l.Sorted))
	for step := range count {
		position := (start%count + step) % count
		pt := l.Parts[l.Sorted[position]]
		if c, why := unsettledCluster(l, pt); why != "" {
			return unsettledPart{position, pt, c, why}, true
		}
	}
	return unsettledPart{}, false
}

// unsettledCluster returns the first cluster on which pt has work to do, and describes that work. The text is "" if there is none.
func unsettledCluster(l *ledger.Ledger, pt *ledger.Part) (id.Cluster, string) {
	for c, cp := range pt.In {
		if !cp.Registered {
			continue
		}
		if why := unsettled(l, pt, cp, id.Cluster(c)); why != "" {
			return id.Cluster(c), why
		}
	}
	return ledger.NoCluster, ""
}

// unsettled says what the partition waits for on cluster c, "" if nothing.
func unsettled(l *ledger.Ledger, pt *ledger.Part, cp *ledger.ClusterPart, c id.Cluster) string {
	if cp.Leader == id.None {
		return "has no leader"
	}
	if cp.Reassigning {
		return "is being reassigned"
	}
	s := l.Logs.OfLeader(pt, c)
	if !cp.Current(cp.Leader, s) {
		return "is waiting for " + l.Name(cp.Leader) + " to become leader in epoch " + spell.Num(int64(cp.LeaderEpoch))
	}
	if s.HighWatermark != s.End {
		return "has high watermark " + spell.Num(s.HighWatermark) + ", below the log end offset " + spell.Num(s.End)
	}
	for n, r := range pt.Replicas {
		if !cp.ISR.Has(id.Node(n)) || l.Metadata.Nodes[n].Down {
			continue
		}
		if r == nil || r.End != s.End || r.HighWatermark != s.End {
			return "is waiting for " + l.Name(id.Node(n)) + " to catch up to offset " + spell.Num(s.End)
		}
	}
	return stateDifference(l, pt, cp, c)
}

// stateDifference says how the actual mirror state differs from the desired one.
func stateDifference(l *ledger.Ledger, pt *ledger.Part, cp *ledger.ClusterPart, c id.Cluster) string {
	want := desiredStates[l.Topic(pt).Desired[c]] // UNKNOWN if its mirror was deleted: what was stored of it goes too
	if cp.State != want {
		return "is " + cp.State.Name(l.Topology.Names) + " instead of " + want.String()
	}
	if want == record.Mirroring {
		lag, known := l.Lag(c, pt.ID)
		if !known {
			return "has had no fetch response from its source yet"
		}
		if lag += unseenLag(l, pt, c); lag != 0 {
			return "has lag " + spell.Num(lag)
		}
	}
	if want == record.Stopped && !l.Logs.OfLeader(pt, c).Writable {
		return "is STOPPED, but its leader does not accept writes yet"
	}
	return ""
}

// unseenLag returns how far the source's leader has committed beyond what a deposed leader has told the mirror on cluster c.
func unseenLag(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) int64 {
	source, heard := l.Mirrors.Upstream(pt, c), pt.In[c].Heard
	if source == ledger.NoCluster || heard.Source == pt.In[source].Leader {
		return 0
	}
	if log := l.Logs.OfLeader(pt, source); log != nil {
		return max(log.HighWatermark-heard.End, 0)
	}
	return 0
}
