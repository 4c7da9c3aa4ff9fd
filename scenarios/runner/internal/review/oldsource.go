package review

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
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
	if e.Kind != event.Appended && e.Kind != event.StateStored || r.Sim() == nil || r.inLivenessPhase {
		return
	}
	var written int64
	if e.Kind == event.Appended {
		appended := typed.AsAppended(e)
		if appended.Origin != event.FromClient || r.cutOffFromProduction(place{r.Layout().Cluster[e.Node], e.Partition}) {
			return
		}
		written = int64(len(appended.Batch.Records))
	}
	for c := range id.Cluster(r.Ledger().Clusters) {
		if at := (place{c, e.Partition}); r.cutOffFromProduction(at) {
			r.unreached[at] += written
		} else {
			delete(r.unreached, at)
		}
	}
}

// checkGroupsLeftBehind warns of a group that has neither moved nor left, and so misses what production has taken since a failover.
// It skips nothing, so no loss is counted. A processor's missed inputs are counted, and a consumer without a group cannot leave.
func (r *Review) checkGroupsLeftBehind() {
	behind := func(m member) bool {
		return !m.replaced && r.unreached[m.place] > 0 && r.cutOffFromProduction(m.place) && !r.isProcessor(m.group) && !r.readsProduction(m)
	}
	missed := map[*format.Step]int64{}
	left := slices.DeleteFunc(slices.Clone(r.members), func(m member) bool { return !behind(m) })
	for _, m := range left {
		missed[m.step] += r.unreached[m.place]
	}
	for _, m := range left {
		group, cluster := r.Layout().Names.Node(m.group), r.Layout().Names.Cluster(m.cluster)
		r.harm(MemberRejoined, m.step.Line, m.step.String(),
			fmt.Sprintf("leaves %s on %s after the failover, so it never gets the %s written in production since", group, cluster,
				checkers.Several(missed[m.step], "record", "records")),
			fmt.Sprintf("move the group with a `consume` on the promoted cluster, or retire it with `leave %s on %s`", group, cluster))
	}
}

// readsProduction reports whether the group of m has a member of the same partition that new records do reach.
func (r *Review) readsProduction(m member) bool {
	return slices.ContainsFunc(r.members, func(other member) bool {
		return other.group == m.group && other.partition == m.partition && !r.cutOffFromProduction(other.place)
	})
}
