package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// cutOffFromProduction reports whether no new record reaches a partition on a cluster: production has left that cluster, or the one
// from which its mirrors lead to it.
func (r *Review) cutOffFromProduction(at place) bool {
	l, origin := r.Ledger(), at.cluster
	pt := l.Seek(at.partition)
	if pt == nil {
		return false
	}
	topic := l.Topics[pt.Topic]
	for range l.Clusters { // mirrors can form a ring
		source, ok := l.Source(origin, topic.Mirror[origin])
		if desired := topic.Desired[origin]; !ok || desired != record.WantMirroring && desired != record.WantPaused {
			break
		}
		origin = source
	}
	left, back := l.ProductionLeft(at.partition, origin)
	return left && !back
}

// observeUnreached counts, for each place, the records that production has taken since the place was cut off from it. They are counted
// as they are written, because retention can remove them before the run ends. The probes of a liveness phase do not count.
func (r *Review) observeUnreached(e *event.Event) {
	if e.Kind != event.Appended && e.Kind != event.StateStored || !r.Booted() || r.inLivenessPhase {
		return
	}
	var written int64
	if e.Kind == event.Appended {
		appended, cluster := typed.AsAppended(e), r.Layout().Cluster[e.Node]
		if control := appended.Batch.Control; appended.Origin.Creates() && (control == record.Commit || control == record.Abort) {
			r.productionReads.of(e.Partition).noteMarker(cluster, appended.Batch)
		}
		if appended.Origin != event.FromClient || r.cutOffFromProduction(place{cluster, e.Partition}) {
			return
		}
		written = int64(len(appended.Batch.Records))
		r.productionReads.of(e.Partition).noteWrite(cluster, appended.Batch)
	}
	r.countForCrashedMembers(e.Partition, written)
	for c := range id.Cluster(r.Ledger().Clusters) {
		if at := (place{c, e.Partition}); r.cutOffFromProduction(at) {
			r.unreached[at] += written
		} else {
			delete(r.unreached, at)
		}
	}
}

// missedBy counts the records beyond the reach of m that its isolation level would deliver, and those of them that its group has read
// on another cluster.
func (r *Review) missedBy(m member) (missed, read int64) {
	consume, ok := m.step.Do.(*format.Consume)
	return r.productionReads.of(m.partition).countLatest(r.beyondReach(m), m.group, ok && consume.ReadCommitted)
}

// beyondReach counts the latest records of production that a failover has put beyond the reach of m.
func (r *Review) beyondReach(m member) int64 {
	l := r.Ledger()
	ofDrill := m.startedInDrill != nil && m.startedInDrill(l)
	switch {
	case m.crash != nil && m.crash.strandedByFailover(l) && !ofDrill:
		return m.crash.missed
	case r.cutOffFromProduction(m.place):
		return r.unreached[m.place]
	}
	return 0
}

// checkGroupsLeftBehind warns of a group that has neither moved nor left, and so misses what production has taken since a failover.
// It skips nothing, so no loss is counted. A processor's missed inputs are counted, and a consumer without a group cannot leave.
func (r *Review) checkGroupsLeftBehind() {
	var steps []*format.Step
	behind := map[*format.Step][]member{}
	for _, m := range r.members {
		if missed, _ := r.missedBy(m); m.replaced || missed == 0 || r.isProcessor(m.group) || r.readsProduction(m) {
			continue
		}
		if behind[m.step] == nil {
			steps = append(steps, m.step)
		}
		behind[m.step] = append(behind[m.step], m)
	}
	for _, step := range steps {
		r.warnLeftBehind(behind[step])
	}
}

// warnLeftBehind warns of the members that one consume step has started.
func (r *Review) warnLeftBehind(members []member) {
	var missed, read int64
	var topics []string
	for _, m := range members {
		missedHere, readHere := r.missedBy(m)
		missed += missedHere
		read += readHere
		if topic := r.Layout().TopicName(m.partition.Topic); !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}
	}
	m, names := members[0], r.Layout().Names
	problem := fmt.Sprintf("leaves %s on %s after the failover, so it %s",
		names.Node(m.group), names.Cluster(m.cluster), describeMissed(missed, read, wording.And(topics)))
	r.harm(MemberRejoined, m.step.Line, m.step.String(), problem, r.moveOrRetire(m))
}

// describeMissed says what a group does not get. Of the records that its members miss, it has read some on another cluster.
func describeMissed(missed, read int64, topics string) string {
	records := fmt.Sprintf("the %s written to %s in production since", ledger.Several(missed, "record", "records"), topics)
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
func (r *Review) moveOrRetire(m member) string {
	group, cluster := r.Layout().Names.Node(m.group), r.Layout().Names.Cluster(m.cluster)
	move := "move the group with a `consume` on the promoted cluster"
	if r.Ledger().Nodes[m.group].Down {
		move = fmt.Sprintf("add `fault heal %s` and %s", group, move)
	}
	retire := fmt.Sprintf("retire it with `leave %s on %s`", group, cluster)
	switch {
	case m.crash != nil && !m.crash.afterCluster:
		retire += " before the crash of " + group
	case m.crash != nil || r.clusterIsDown(m.cluster):
		retire += " before the crash of " + cluster
	}
	return "if the stop was no drill, " + move + ", or " + retire
}

// readsProduction reports whether the group of m has a live member of the same partition that new records do reach.
func (r *Review) readsProduction(m member) bool {
	return slices.ContainsFunc(r.members, func(other member) bool {
		return other.group == m.group && other.partition == m.partition && other.crash == nil && !r.cutOffFromProduction(other.place)
	})
}
