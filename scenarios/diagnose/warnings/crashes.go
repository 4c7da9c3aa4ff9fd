package warnings

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// drillTest reports whether a cluster has turned out to be in a drill at some earlier moment. See [ledger.Part.DrillTest].
type drillTest func(*ledger.Ledger) bool

// crashFate is whichever came first after a member's crash: a failover, or a write.
type crashFate uint8

const (
	undecided crashFate = iota
	stranded            // a failover cut its cluster off from production
	retired             // production took writes to its topic without it, as it does after a test group is killed
)

// memberCrash is what has happened since the client of a member crashed. The client comes back idle, so the member reads nothing more,
// even once a mirror reconnects its cluster.
type memberCrash struct {
	place
	afterCluster bool // its cluster was down already
	fate         crashFate

	// These are set while it is stranded.
	successors []drillTest // one for each cluster that may have taken over production
	missed     int64       // the records that production has taken since the failover
}

// strandedByFailover reports whether the member is stranded, and not merely by a drill.
func (c *memberCrash) strandedByFailover(l *ledger.Ledger) bool {
	return c.fate == stranded && slices.ContainsFunc(c.successors, func(inDrill drillTest) bool { return !inDrill(l) })
}

// observeCrashes follows the members whose clients have crashed.
func (g *groups) observeCrashes(e *event.Event) {
	switch e.Kind {
	case event.Crashed:
		g.clientCrashed(e.Node)
	case event.AdminCalled: // it may start a mirror that reconnects a cluster before production has taken any write
		for _, m := range g.members {
			if m.crash != nil {
				g.noteIfStranded(m.crash)
			}
		}
	}
}

// clientCrashed applies a crash to the live members of a client. While one of them was reading production, the others missed nothing.
func (g *groups) clientCrashed(client id.Node) {
	crashes := map[*member]*memberCrash{}
	for i, m := range g.members {
		if m.group != client || m.crash != nil {
			continue
		}
		c := &memberCrash{place: m.place, afterCluster: g.clusterIsDown(m.Cluster)}
		g.noteIfStranded(c)
		if c.missed > 0 && g.readsProduction(m) {
			c.missed = 0
		}
		crashes[&g.members[i]] = c
		g.crashes[m.Partition.Topic] = append(g.crashes[m.Partition.Topic], c)
	}
	for m, c := range crashes { // only now, because readsProduction must see the members as they were
		m.crash = c
	}
}

// noteIfStranded decides the fate of a crashed member whose cluster is cut off now. A drill decides nothing.
func (g *groups) noteIfStranded(c *memberCrash) {
	l := g.run.Ledger()
	if c.fate == retired || c.strandedByFailover(l) {
		return
	}
	c.fate, c.successors, c.missed = undecided, nil, 0
	if !g.run.cutOffFromProduction(c.place) {
		return
	}
	c.fate, c.missed = stranded, g.unreached[c.place]
	for cluster := range id.Cluster(l.Clusters) {
		if _, inProduction := l.Production.ProductionLeft(c.Partition, cluster); inProduction {
			c.successors = append(c.successors, l.Seek(c.Partition).DrillTest(l, cluster))
		}
	}
}

// countForCrashedMembers applies that production has taken some records of p. groups.unreached must not include them yet.
func (g *groups) countForCrashedMembers(p id.Partition, written int64) {
	for _, c := range g.crashes[p.Topic] {
		g.noteIfStranded(c)
		switch {
		case c.fate == stranded && c.Partition == p:
			c.missed += written
		case c.fate == undecided && written > 0:
			c.fate = retired
		}
	}
}
