package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// promotion is how far behind a standby was when the operator made it production.
type promotion struct {
	at    id.Duration
	ended id.Duration // when the standby had stopped copying, or forever
	// failover is how many failovers the ledger had by then, so the next one to the standby is this one. It may be noFailover.
	failover int
	// ofOtherTopic says that the topic was in no mirror. Its clients move with another topic if a pattern had yet to find it.
	ofOtherTopic bool
	gaps         []gap // one for each cluster up the chain of mirrors, the nearest first
}

const noFailover = -1

// gap is how far a standby was behind one cluster, the origin.
type gap struct {
	origin   id.Cluster
	route    []id.Cluster // the clusters whose mirrors lead from the origin to the standby, which is the first
	caughtUp id.Duration  // the standby had everything that the origin had taken by then
	behind   id.Duration  // for how long the origin was able to take writes since
	cutOff   bool         // the origin still was, but a link of the route was cut
	cutAt    id.Duration  // when that cut began
	halt     *Halt        // the mirror of the route that had been paused or stopped while it could have copied, or nil
}

// promote returns the facts of a promotion of cluster c that happens now. Its mirror has the given source, which may be NoCluster.
func (t *Lag) promote(l *ledger.Ledger, pt *ledger.Part, c, source id.Cluster) promotion {
	part := t.partition(l, pt.ID)
	p := promotion{at: l.Now, ended: forever, failover: len(pt.Loss.Failovers)}
	cutAt, direct := forever, true // direct: no cluster on the route has been promoted before
	for route := []id.Cluster{c}; source != ledger.NoCluster && !slices.Contains(route, source); source = sourceOf(l, pt, source) {
		writable := part[source].writable
		cutAt = min(cutAt, cutSince(l, pt, route[len(route)-1], source))
		g := gap{origin: source, route: slices.Clip(route), caughtUp: part[c].recency[source]}
		g.behind = writable.between(g.caughtUp, l.Now)
		if direct { // otherwise the origin has left production, and its state now says nothing about this failover
			g.cutOff, g.cutAt = cutAt != forever && writable.ongoing(), cutAt
			g.halt = t.haltAtPromotion(pt.ID, g, l.Now)
		}
		p.gaps, route = append(p.gaps, g), append(route, source)
		direct = direct && l.Topic(pt).Desired[source] != record.WantStopped
	}
	return p
}

// haltAtPromotion returns the mirror that is holding back the records of a gap, or nil. A mirror that was halted only after the disaster
// has held back nothing.
func (t *Lag) haltAtPromotion(p id.Partition, g gap, now id.Duration) *Halt {
	for _, c := range g.route {
		x := t.intentBefore(p.Topic, c, now)
		afterDisaster := t.parts[p][g.origin].writable.between(x.at, now) == 0 || x.cutOff && g.cutOff
		if x.halts() && !afterDisaster {
			return &Halt{c, x.at}
		}
	}
	return nil
}

// halts reports whether x has paused, stopped or deleted a mirror.
func (x timedIntent) halts() bool { return x != timedIntent{} && x.desired != record.WantMirroring }

// endPromotion notes that the cluster has stopped copying, if a promotion was waiting for that.
func (s *replicaSet) endPromotion(now id.Duration) {
	for i := range s.promotions {
		s.promotions[i].ended = min(s.promotions[i].ended, now)
	}
}

// sourceOf returns the source of the topic's latest mirror to cluster c, or NoCluster.
func sourceOf(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) id.Cluster {
	topic := l.Topic(pt)
	if topic.Desired[c] == record.WantNone {
		return ledger.NoCluster
	}
	return l.Metadata.SourceCluster(c, topic.Mirror[c])
}

// cutSince returns from when the leaders of two clusters have been cut off from each other in either direction, or forever if they are not.
// Any node stands for a missing leader.
func cutSince(l *ledger.Ledger, pt *ledger.Part, a, b id.Cluster) id.Duration {
	leads := func(n id.Node, c id.Cluster) bool {
		return pt.In[c].Leader == n || pt.In[c].Leader == id.None && l.Cluster(n) == c
	}
	earliest := forever
	for i := range l.Outages {
		x := &l.Outages[i]
		isCut := x.Active && x.Kind == outage.Link && x.Drops
		if isCut && (leads(x.From, a) && leads(x.To, b) || leads(x.From, b) && leads(x.To, a)) {
			earliest = min(earliest, x.Since)
		}
	}
	return earliest
}

// HasNamesake reports whether a cluster has another topic with the name of this one, which keeps every mirror from copying it there.
func HasNamesake(l *ledger.Ledger, at TopicOn) bool {
	names := l.Topology.Names
	return slices.ContainsFunc(l.Metadata.Topics, func(t *ledger.Topic) bool {
		return t.ID != at.Topic && t.Partitions[at.Cluster].N > 0 && names.BaseName(t.ID) == names.BaseName(at.Topic)
	})
}
