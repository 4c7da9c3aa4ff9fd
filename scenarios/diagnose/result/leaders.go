package result

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// clusterPart is a partition on one cluster.
type clusterPart struct {
	cluster   id.Cluster
	partition id.Partition
}

// leaderEnd is the log end offset of a partition's latest leader.
type leaderEnd struct {
	broker id.Node
	offset int64
}

// followLeader notes the offsets that a cluster loses when it gets a leader with a shorter log. e has changed a replica's log or role.
func (j *Journal) followLeader(l *ledger.Ledger, e *event.Event) {
	log := l.Log(e.Node, e.Partition)
	if log == nil {
		return
	}
	at := clusterPart{l.Cluster(e.Node), e.Partition}
	latest := j.leaderEnds[at]
	switch leader, _ := l.Leader(at.cluster, at.partition); {
	case leader == e.Node:
		if latest.broker != e.Node {
			j.note(e, entry{kind: leaderMoved, cluster: at.cluster})
		}
		if e.Kind == event.BecameLeader && log.End < latest.offset {
			j.note(e, entry{kind: leftWithLeader, cluster: at.cluster, from: log.End, to: latest.offset, oldLeader: latest.broker,
				emptyLeader: j.lastResorts.electedEmpty(at, e.Node, log)})
		}
		j.leaderEnds[at] = leaderEnd{e.Node, log.End}
	case e.Kind == event.Appended && log.Role == ledger.Leading && log.End > latest.offset: // it has yet to learn that it was replaced
		j.leaderEnds[at] = leaderEnd{e.Node, log.End}
	}
}

// faulted explains a record that a fault or an election removed from the cluster of b. No later step is to blame.
func (q *inquiry) faulted(b expect.Breach, w *entry) cause {
	offset, lacks := b.Offset, "the records"
	if log := q.ledger.StandingLog(q.ledger.Seek(q.report.Partition), b.Cluster); log != nil && w.batch != nil && log.Mirrors(w.batch) {
		lacks = "their COMMIT marker"
		if marker := q.markerOf(w); marker != nil {
			offset = marker.from
		}
	}
	removal := cmp.Or(q.removal(leftWithLeader, b.Cluster, offset, w.moment), q.removal(truncated, b.Cluster, offset, w.moment))
	if s := q.diskOfLastKnownLeader(removal); s != nil {
		emptied := s.Do.(*format.Fault).Plan.Fault.Target.Node
		return blame(s, "%s came back empty and was elected as the last known leader, so the other replicas lose the records too. "+
			"That is a hazard of Kafka's last known leader, which is elected once no replica is eligible.", emptied)
	}
	remover := q.remover(b, w, removal)
	cut := q.followedBy(removal)
	if cut == nil {
		return blame(remover, "it left %s with a leader that lacks %s.", q.name(b.Cluster), lacks)
	}
	c := blame(remover, "it left %s with a leader that lacks %s, and the mirror then truncated the copy on %s from offset %d to %d.",
		q.name(b.Cluster), lacks, q.name(cut.cluster), cut.to, cut.from)
	deadline := remover
	if down := q.leaderFault(removal); down != nil && down.order > w.order {
		deadline = down // a pause is refused once the source has no leader
	}
	if deadline == nil || cut.to < removal.to || q.pauseAt(cut.cluster, moment{order: deadline.order}) != nil {
		return c
	}
	return c.advise("To keep that copy, `pause` the topic before %s, and fail over to %s instead.", deadline.ref(), q.name(cut.cluster))
}

// remover returns the election or the fault that removed the record of b from its cluster, or nil. removal is nil if none was recorded.
func (q *inquiry) remover(b expect.Breach, w, removal *entry) *step {
	gone := q.end()
	if removal != nil {
		gone = removal.moment
	}
	election := last(q.steps(), gone, is(func(a *format.Elect) bool {
		// A clean election loses only records that no follower had to have, and only if it is the step that changes the leader.
		losesRecord := a.Unclean || b.Category != ledger.LossFaulted && q.during(gone).Do == format.Act(a)
		return losesRecord && q.isPartition(a.Partition, b.Cluster)
	}))
	if election != nil {
		moved := first(q.ofPart, election.moment, on(leaderMoved, b.Cluster))
		// A deposed leader can take the write after the election.
		deposedWriter := moved != nil && moved == last(q.ofPart, gone, on(leaderMoved, b.Cluster)) &&
			(moved.order > w.order || removal == nil || removal.kind == truncated)
		if election.order > w.order || deposedWriter {
			return election
		}
	}
	if removal != nil && removal.kind == leftWithLeader {
		return q.deposer(removal)
	}
	return sole(q.faultsBetween(w.moment, gone, func(s *step) bool { return q.takesDown(s, b.Cluster, gone) }))
}

// followedBy returns the truncation with which a mirror has followed its source's removal of records, or nil. removal may be nil.
func (q *inquiry) followedBy(removal *entry) *entry {
	if removal == nil {
		return nil
	}
	return first(q.ofPart, removal.moment, func(cut *entry) bool {
		if cut.kind != truncated || cut.byStop || cut.to <= removal.from || cut.from >= removal.to {
			return false
		}
		mirror := last(q.ofTopic, cut.moment, on(desiredChanged, cut.cluster))
		return mirror != nil && mirror.source == removal.cluster && q.isCopy(cut.cluster, removal.moment) && q.isCopy(cut.cluster, cut.moment)
	})
}

// isCopy reports whether the log on cluster c at m is a copy: it has been MIRRORING, and has not been promoted since.
func (q *inquiry) isCopy(c id.Cluster, m moment) bool {
	state := last(q.ofPart, m, func(e *entry) bool {
		return on(stateStored, c)(e) && (e.state == record.Mirroring || e.state == record.Stopped)
	})
	return state != nil && state.state == record.Mirroring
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
	return blame(cmp.Or(q.deposer(change), stop),
		"%s changed its leader before the followers had the records, and was promoted without them.", q.name(to)).
		advise("Wait for the high watermark of each partition before this step, as in `until hw %v>=%d`. "+
			"`until same-log` compares only the leaders.", q.partitionOn(to), change.to), true
}

// deposer returns the election during which a leader was replaced, or else the fault that removed it, or nil.
func (q *inquiry) deposer(change *entry) *step {
	election := is(func(a *format.Elect) bool { return q.isPartition(a.Partition, change.cluster) })
	if s := q.during(change.moment); s != nil && election(s) {
		return s
	}
	return q.leaderFault(change)
}

// leaderFault returns the last fault that can have removed the leader which a change has replaced, or nil.
func (q *inquiry) leaderFault(change *entry) *step {
	return last(q.steps(), change.moment, func(s *step) bool {
		f := q.faultOn(s, change.cluster, change.moment)
		if f == nil {
			return false
		}
		hitsLeader := f.Target.Role != "" || f.Target.Node == q.names.Node(change.oldLeader) || f.Target.Node == q.name(change.cluster)
		return hitsLeader && q.takesDown(s, change.cluster, change.moment)
	})
}

// takesDown reports whether step s has a fault that was due by m, and that can put a node of cluster c out of service.
func (q *inquiry) takesDown(s *step, c id.Cluster, m moment) bool {
	f := q.faultOn(s, c, m)
	return f != nil && (q.kills(f.Kind) || slices.Contains([]faults.Kind{faults.Shutdown, faults.DiskError, faults.Pause, faults.Cut}, f.Kind))
}

// kills reports whether a fault of kind k ends its target's process in this run without a controlled shutdown.
func (q *inquiry) kills(k faults.Kind) bool { return k.Downs() || k == faults.DiskFull && q.hasHalted }

// faultOn returns the fault of step s, if it was due by m and its target can be on cluster c. Otherwise it returns nil.
func (q *inquiry) faultOn(s *step, c id.Cluster, m moment) *faults.Fault {
	a, ok := s.Do.(*format.Fault)
	if !ok || s.time+a.In > m.time {
		return nil
	}
	f := &a.Plan.Fault
	isThere := f.Target.Role != "" || q.clusterOf(f.Target.Node) == q.name(c)
	if partition, ok := f.Target.Leader(); ok {
		isThere = strings.HasPrefix(partition, q.name(c)+"/")
	}
	if !isThere {
		return nil
	}
	return f
}
