package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/wording"
)

// observeUnreached counts, for each place, the records that production has taken since the place was cut off from it. They are counted
// as they are written, because retention can remove them before the run ends. The probes of a liveness phase do not count.
func (g *groups) observeUnreached(e *event.Event) {
	if e.Kind != event.Appended && e.Kind != event.StateStored || !g.run.Booted() || g.run.inLivenessPhase {
		return
	}
	var written int64
	if e.Kind == event.Appended {
		appended, cluster := typed.AsAppended(e), g.run.Layout().Cluster[e.Node]
		if control := appended.Batch.Control; appended.Origin.Creates() && (control == record.Commit || control == record.Abort) {
			g.productionReads.of(e.Partition).noteMarker(cluster, appended.Batch)
		}
		if appended.Origin != event.FromClient || g.run.cutOffFromProduction(place{Cluster: cluster, Partition: e.Partition}) {
			return
		}
		written = int64(len(appended.Batch.Records))
		g.productionReads.of(e.Partition).noteWrite(cluster, appended.Batch)
	}
	g.countForCrashedMembers(e.Partition, written)
	for c := range id.Cluster(g.run.Ledger().Clusters) {
		if at := (place{Cluster: c, Partition: e.Partition}); g.run.cutOffFromProduction(at) {
			g.unreached[at] += written
		} else {
			delete(g.unreached, at)
		}
	}
}

// missedBy counts the records beyond the reach of m that its isolation level would deliver, and those of them that its group has read
// on another cluster.
func (g *groups) missedBy(m member) (missed, read int64) {
	consume, ok := m.step.Do.(*format.Consume)
	return g.productionReads.of(m.Partition).countLatest(g.beyondReach(m), m.group, ok && consume.ReadCommitted)
}

// beyondReach counts the latest records of production that a failover has put beyond the reach of m.
func (g *groups) beyondReach(m member) int64 {
	l := g.run.Ledger()
	ofDrill := m.startedInDrill != nil && m.startedInDrill(l)
	switch {
	case m.crash != nil && m.crash.strandedByFailover(l) && !ofDrill:
		return m.crash.missed
	case g.run.cutOffFromProduction(m.place):
		return g.unreached[m.place]
	}
	return 0
}

// checkGroupsLeftBehind warns of a group that has neither moved nor left, and so misses what production has taken since a failover.
// It skips nothing, so no loss is counted. A processor's missed inputs are counted, and a consumer without a group cannot leave.
func (g *groups) checkGroupsLeftBehind() {
	behind := lists.Filter(g.members, func(m member) bool {
		missed, _ := g.missedBy(m)
		return !m.replaced && missed != 0 && !g.run.isProcessor(m.group) && !g.readsProduction(m)
	})
	for _, members := range lists.Group(behind, func(a, b member) bool { return a.step == b.step }) {
		g.warnLeftBehind(members)
	}
}

// warnLeftBehind warns of the members that one consume step has started.
func (g *groups) warnLeftBehind(members []member) {
	var missed, read int64
	var topics []string
	for _, m := range members {
		missedHere, readHere := g.missedBy(m)
		missed += missedHere
		read += readHere
		topics = lists.AppendNew(topics, g.run.Layout().TopicName(m.Partition.Topic))
	}
	m, names := members[0], g.run.Layout().Names
	problem := fmt.Sprintf("leaves %s on %s after the failover, so it %s",
		names.Node(m.group), names.Cluster(m.Cluster), describeMissed(missed, read, wording.And(topics)))
	g.warn.harm(MemberRejoined, m.step.Line, m.step.String(), plain(problem, g.moveOrRetire(m)))
}

// describeMissed says what a group does not get. Of the records that its members miss, it has read some on another cluster.
func describeMissed(missed, read int64, topics string) string {
	records := fmt.Sprintf("the %s written to %s in production since", spell.Several(missed, "record", "records"), topics)
	switch read {
	case 0:
		return "never gets " + records
	case missed:
		return "will miss any further records written to " + topics + " in production"
	}
	return fmt.Sprintf("never gets %d of %s", missed-read, records)
}

// moveOrRetire returns the remedy for a member that is left behind. A consume step needs a running client, and a leave step needs a
// running cluster too.
func (g *groups) moveOrRetire(m member) string {
	group, cluster := g.run.Layout().Names.Node(m.group), g.run.Layout().Names.Cluster(m.Cluster)
	move := "move the group with a `consume` on the promoted cluster"
	if g.run.Ledger().Metadata.Nodes[m.group].Down {
		move = fmt.Sprintf("add `fault heal %s` and %s", group, move)
	}
	retire := fmt.Sprintf("retire it with `leave %s on %s`", group, cluster)
	switch {
	case m.crash != nil && !m.crash.afterCluster:
		retire += " before the crash of " + group
	case m.crash != nil || g.clusterIsDown(m.Cluster):
		retire += " before the crash of " + cluster
	}
	return "if the stop was no drill, " + move + ", or " + retire
}

// readsProduction reports whether the group of m has a live member of the same partition that new records do reach.
func (g *groups) readsProduction(m member) bool {
	return slices.ContainsFunc(g.members, func(other member) bool {
		return other.group == m.group && other.Partition == m.Partition && other.crash == nil && !g.run.cutOffFromProduction(other.place)
	})
}

func (g *groups) clusterIsDown(c id.Cluster) bool {
	running := func(broker id.Node) bool { return !g.run.Ledger().Metadata.Nodes[broker].Down }
	return !slices.ContainsFunc(g.run.Layout().BrokersOf(c), running)
}
