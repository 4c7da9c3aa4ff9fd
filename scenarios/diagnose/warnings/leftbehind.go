package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/wording"
)

// A group that was not retired reads what production has. This file finds the groups that a failover has left on another cluster, or
// down, and that lack records of production when the run ends. What the mirrors did in between decides nothing.

// subscription is a group's reading of one partition, on whichever cluster.
type subscription struct {
	group     id.Node
	partition id.Partition
}

func (m member) subscription() subscription { return subscription{m.group, m.Partition} }

// drillTest reports whether a cluster has turned out to be in a drill at some earlier moment. See [ledger.Part.DrillTest].
type drillTest func(*ledger.Ledger) bool

// holds is false for a nil test.
func (t drillTest) holds(l *ledger.Ledger) bool { return t != nil && t(l) }

// memberCrash is the crash of a member's client. The client comes back idle, so the member reads nothing more.
type memberCrash struct {
	at           ledger.Instant
	event        uint64
	afterCluster bool // its cluster was down already
}

// departure is a member's leaving of its group.
type departure struct {
	at             ledger.Instant
	startedInDrill drillTest
}

func (g *groups) clientCrashed(e *event.Event) {
	for i := range g.members {
		if m := &g.members[i]; m.group == e.Node && m.crash == nil {
			m.crash = &memberCrash{g.run.Ledger().Production.Now(), e.Index, g.clusterIsDown(m.Cluster)}
		}
	}
}

// noteDeparture tells the members which leaver has replaced that it leaves. Those precede it in the list.
func (g *groups) noteDeparture(leaver member) {
	for i := range g.members {
		m := &g.members[i]
		if m.subscription() != leaver.subscription() {
			continue
		}
		if m.Cluster == leaver.Cluster {
			return
		}
		m.departures = append(m.departures, departure{g.run.Ledger().Production.Now(), leaver.startedInDrill})
	}
}

// shortfall is what a member that is left behind does not get.
type shortfall struct {
	member
	missed int64
	read   int64 // the records beyond the member's reach that its group has read on another cluster
}

// checkGroupsLeftBehind warns of a group that has neither moved nor left, and so misses records of production. It skips nothing, so no
// loss is counted. A processor's missed inputs are counted, and a consumer without a group cannot leave.
func (g *groups) checkGroupsLeftBehind() {
	remaining := map[subscription][]member{} // oldest first
	for _, m := range g.members {
		if !g.run.isProcessor(m.group) && !g.isRetired(m) {
			remaining[m.subscription()] = append(remaining[m.subscription()], m)
		}
	}
	var behind []shortfall
	for _, m := range g.members {
		members := remaining[m.subscription()]
		isLatest := len(members) > 0 && members[len(members)-1].Cluster == m.Cluster
		if !isLatest || !g.isLeftBehind(m) || slices.ContainsFunc(members, g.runsInProduction) {
			continue
		}
		if x := g.shortfallOf(m, slices.ContainsFunc(members, g.getsNewRecords)); x.missed+x.read > 0 {
			behind = append(behind, x)
		}
	}
	for _, ofStep := range lists.Group(behind, func(a, b shortfall) bool { return a.step == b.step }) {
		g.warnLeftBehind(ofStep)
	}
}

// isRetired reports whether the group has moved on from m after a failover and has then left, or m is a test reader that was killed.
// Leaving the copy of a drill retires no member on the source.
func (g *groups) isRetired(m member) bool {
	l := g.run.Ledger()
	return g.isKilledTestReader(m) || slices.ContainsFunc(m.departures, func(d departure) bool {
		return !d.startedInDrill.holds(l) && l.Production.MovedBetween(m.Partition, m.started, d.at)
	})
}

// isKilledTestReader reports whether m only tried out a promoted cluster, and was killed before production moved again. Either it read
// in a drill, or its group was new after a failover, and that cluster went on taking writes without it.
func (g *groups) isKilledTestReader(m member) bool {
	l := g.run.Ledger()
	if m.crash == nil || l.Production.MovedBetween(m.Partition, m.started, m.crash.at) || g.run.cutOffFromProduction(m.place) {
		return false
	}
	if m.startedInDrill.holds(l) {
		return true
	}
	isNewAfterFailover := m.isFirst && l.Production.MovedBetween(m.Partition, ledger.Instant{}, m.started)
	writtenWithoutIt := func(r ledger.TakenRecord) bool { return r.WrittenOn == m.Cluster && r.Appended > m.crash.event }
	return isNewAfterFailover && !m.crash.afterCluster && slices.ContainsFunc(g.takenRecords(m), writtenWithoutIt)
}

// isLeftBehind reports whether production has left the cluster that m reads, or has moved without m.
func (g *groups) isLeftBehind(m member) bool {
	production, lastActive := &g.run.Ledger().Production, m.started
	if m.crash != nil {
		lastActive = m.crash.at
	}
	left, back := production.ProductionLeft(m.Partition, m.Cluster)
	return left && !back || g.run.cutOffFromProduction(m.place) || production.MovedBetween(m.Partition, lastActive, production.Now())
}

func (g *groups) runsInProduction(m member) bool {
	_, inProduction := g.run.Ledger().Production.ProductionLeft(m.Partition, m.Cluster)
	return inProduction && m.crash == nil
}

// getsNewRecords reports whether m is running, on a cluster that is up and that production's records are meant to reach.
func (g *groups) getsNewRecords(m member) bool {
	return m.crash == nil && !g.clusterIsDown(m.Cluster) && !g.run.cutOffFromProduction(m.place)
}

// takenRecords returns the records of production that the isolation level of m delivers.
func (g *groups) takenRecords(m member) []ledger.TakenRecord {
	consume, ok := m.step.Do.(*format.Consume)
	readCommitted := ok && consume.ReadCommitted
	return slices.DeleteFunc(g.run.Ledger().Groups.TakenRecords(m.group, m.Cluster, m.Partition), func(r ledger.TakenRecord) bool {
		return r.Appended > g.lastOwnEvent || r.Aborted && readCommitted
	})
}

// shortfallOf counts what the group of m does not get. If it is still served through a mirror, a record may be on its way: unless
// production has deleted it, only a run that has settled tells.
func (g *groups) shortfallOf(m member, isServed bool) shortfall {
	x := shortfall{member: m}
	hasSettled := g.run.isRunbook() && g.run.Losses().Final
	for _, r := range g.takenRecords(m) {
		switch {
		case r.Missed && (!isServed || !r.Reached && (r.Deleted || hasSettled)):
			x.missed++
		case !r.Missed && !r.Reached && !isServed && m.crash == nil:
			x.read++
		}
	}
	return x
}

// warnLeftBehind warns of the members that one consume step has started.
func (g *groups) warnLeftBehind(members []shortfall) {
	var missed, read int64
	var topics []string
	for _, x := range members {
		missed += x.missed
		read += x.read
		topics = lists.AppendNew(topics, g.run.Layout().TopicName(x.Partition.Topic))
	}
	m, names := members[0].member, g.run.Layout().Names
	problem := fmt.Sprintf("leaves %s on %s after the failover, so it %s",
		names.Node(m.group), names.Cluster(m.Cluster), describeMissed(missed, read, wording.And(topics)))
	g.warn.harm(MemberRejoined, m.step.Line, m.step.String(), plain(problem))
}

// describeMissed says what a group does not get. It has read some other records, which its members cannot reach, on another cluster.
func describeMissed(missed, read int64, topics string) string {
	records := fmt.Sprintf("the %s that production has added to %s", spell.Several(missed+read, "record", "records"), topics)
	switch {
	case read == 0:
		return "never gets " + records
	case missed == 0:
		return "will miss any further records written to " + topics + " in production"
	}
	return fmt.Sprintf("never gets %d of %s", missed, records)
}

func (g *groups) clusterIsDown(c id.Cluster) bool {
	running := func(broker id.Node) bool { return !g.run.Ledger().Metadata.Nodes[broker].Down }
	return !slices.ContainsFunc(g.run.Layout().BrokersOf(c), running)
}
