package result

import (
	"cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/breach"
)

// clusterPart is a partition on one cluster.
type clusterPart struct {
	cluster   id.Cluster
	partition id.Partition
}

// followLeader notes the offsets that a cluster loses when it gets a leader with a shorter log. e has changed a replica's log or role.
func (j *Journal) followLeader(l *ledger.Ledger, e *event.Event) {
	log := l.Log(e.Node, e.Partition)
	if log == nil {
		return
	}
	at := clusterPart{l.Cluster(e.Node), e.Partition}
	switch leader, _ := l.Leader(at.cluster, at.partition); {
	case leader == e.Node:
		if e.Kind == event.BecameLeader && log.End < j.leaderEnds[at] {
			j.note(e, entry{kind: leftWithLeader, cluster: at.cluster, from: log.End, to: j.leaderEnds[at]})
		}
		j.leaderEnds[at] = log.End
	case e.Kind == event.Appended && log.Role == ledger.Leading: // it has yet to learn that it was replaced
		j.leaderEnds[at] = max(j.leaderEnds[at], log.End)
	}
}

// faulted explains a record that a fault or an election removed from the cluster that had written it. No later step is to blame.
func (q *inquiry) faulted(b breach.Breach, w *entry) cause {
	gone := q.end()
	removal := cmp.Or(q.removal(leftWithLeader, b.Cluster, b.Offset, w.moment), q.removal(truncated, b.Cluster, b.Offset, w.moment))
	if removal != nil {
		gone = removal.moment
	}
	firstInTime := func(match func(*step) bool) *step {
		return first(q.steps, w.moment, func(s *step) bool { return s.order < gone.order && match(s) })
	}
	election := firstInTime(is(func(a *format.Elect) bool {
		// A clean election loses only records that no follower had to have, and only if it is the step that changes the leader.
		losesRecord := a.Unclean || b.Category != ledger.LossFaulted && q.during(gone).Do == format.Act(a)
		return losesRecord && q.isPartition(a.Partition, w.cluster)
	}))
	down := firstInTime(is(func(a *format.Fault) bool { return a.Plan.Fault.Kind.Downs() || a.Plan.Fault.Kind == faults.DiskError }))
	lacks := "the records"
	if log := q.ledger.StandingLog(q.ledger.Seek(q.report.Partition), b.Cluster); log != nil && w.batch != nil && log.Mirrors(w.batch) {
		lacks = "their COMMIT marker"
	}
	return blame(cmp.Or(election, down, q.faultBefore(gone)), "it left %s with a leader that lacks %s.", q.name(w.cluster), lacks)
}

// lostWithLeader explains a record that the leader of cluster to had copied and its successor lacks. The promotion of that cluster began
// at the given moment, by the step stop. lost is false if the leader did not change in that way before the promotion had finished.
func (q *inquiry) lostWithLeader(x ledger.LostRecord, w *entry, to id.Cluster, stop *step, promotion moment) (c cause, lost bool) {
	stored := func(state record.State) func(*entry) bool {
		return func(e *entry) bool { return on(stateStored, to)(e) && e.state == state }
	}
	since := w.moment
	if aligned := last(q.ofPart, promotion, stored(record.Preparing)); aligned != nil && aligned.order > since.order {
		since = aligned.moment // until then, the offset may have had another record
	}
	change, promoted := q.removal(leftWithLeader, to, x.Offset, since), first(q.ofPart, promotion, stored(record.Stopped))
	if change == nil || promoted != nil && promoted.order < change.order {
		return cause{}, false
	}
	here := q.name(to)
	partition := format.TP{Cluster: here, Topic: q.topic, Partition: int(q.report.Partition.Index)}
	return blame(cmp.Or(q.lastFaultOn(to, change.moment), stop),
		"%s changed its leader before the followers had the records, and was promoted without them.", here).
		advise("Wait for the high watermark of each partition before this step, as in `until hw %v>=%d`. "+
			"`until same-log` compares only the leaders.", partition, change.to), true
}

// lastFaultOn returns the last fault that may have hit cluster c before m, or the last election of the partition there, or nil.
func (q *inquiry) lastFaultOn(c id.Cluster, m moment) *step {
	fault := is(func(f *format.Fault) bool {
		target := f.Plan.Fault.Target
		foundLater := target.Node == "" // such as the leader of a partition
		hits := foundLater || q.clusterOf(target.Node) == q.name(c) || q.clusterOf(target.Peer) == q.name(c)
		return hits && f.Plan.Fault.Kind != faults.Heal
	})
	election := is(func(a *format.Elect) bool { return q.isPartition(a.Partition, c) })
	return last(q.steps, m, func(s *step) bool { return fault(s) || election(s) })
}
