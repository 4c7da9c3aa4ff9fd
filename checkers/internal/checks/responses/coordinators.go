package responses

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// coordinatorsChecker checks each record that a transaction or group coordinator appends against the previous one in its own log. That
// shows state which the coordinator has forgotten or failed to reload, before a client depends on it.
type coordinatorsChecker struct{ checks.Defaults }

func (coordinatorsChecker) Properties() []property.ID {
	return []property.ID{property.TransactionIsolation, property.GroupOffset}
}

func (coordinatorsChecker) Kinds() []event.Kind { return []event.Kind{event.Appended} }

func (c coordinatorsChecker) Clone() checks.Checker { return c }

func (coordinatorsChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	s := pt.Replicas[e.Node]
	appended := typed.AsAppended(e)
	if appended.Origin != event.FromInternal || s.Role != ledger.Leading {
		return
	}
	illegal := about.Cluster(symptom.IllegalTransition, l.Cluster(e.Node))
	complaint := func(subject about.Subject, did, why string) property.Violation {
		did = "coordinator " + l.Name(e.Node) + " stored " + did
		return subject.Complaint(did+", but "+why, why, did, 0, e)
	}
	for _, t := range appended.Batch.Transactions {
		before, found := previous(s, func(b *record.Batch) []record.Transaction { return b.Transactions },
			func(x record.Transaction) bool { return x.Client == t.Client })
		if found && !committed.Opaque(t) && !mayFollow(before, t) {
			why := "the previous record is " + describeTransaction(before)
			v := complaint(illegal.Client(t.Client), describeTransaction(t), why)
			r.Violated(property.TransactionIsolation, checks.WithHarm(property.Hazard, v))
		} else if completes := t.State == record.CompleteCommit || t.State == record.CompleteAbort; completes {
			if data, why := unmarked(l, l.Cluster(e.Node), before); data != nil {
				at := depend.At(l.Cluster(e.Node), data.ID)
				v := complaint(checks.Partition(l, symptom.UnfinishedTransaction, data, at.Cluster).Client(t.Client), describeTransaction(t), why)
				class := checks.PerRecord(r, l, at, committed.ProducerState(before.ProducerID), at.TransactionalID(t.Client))
				class.Violated(property.TransactionIsolation, v)
			}
		}
	}
	for _, g := range appended.Batch.Groups {
		members, found := previous(s, func(b *record.Batch) []record.GroupRecord { return b.Groups },
			func(x record.GroupRecord) bool { return x.Kind == record.GroupMetadata && x.Group == g.Group })
		if found && !admits(members, g) {
			stored := fmt.Sprintf("a record of generation %d for group %s", g.Generation, l.Name(g.Group.Client))
			r.Violated(property.GroupOffset, complaint(illegal.Client(g.Group.Client), stored,
				fmt.Sprintf("the group is in generation %d with member id %d", members.Generation, members.Member)))
		}
	}
}

// previous returns the newest matching record of s before its last batch.
func previous[R any](s *ledger.Shadow, records func(*record.Batch) []R, match func(R) bool) (last R, found bool) {
	for _, x := range slices.Backward(s.Log[:len(s.Log)-1]) {
		if x.Now == nil {
			continue
		}
		for _, r := range slices.Backward(records(x.Now)) {
			if match(r) {
				return r, true
			}
		}
	}
	return last, false
}

// mayFollow is the transaction state machine of KIP-98, with the epoch bump of KIP-890.
func mayFollow(before, t record.Transaction) bool {
	keeps := !slices.ContainsFunc(before.Partitions, func(p id.Partition) bool { return !slices.Contains(t.Partitions, p) })
	bumps := t.ProducerID != before.ProducerID || t.ProducerEpoch > before.ProducerEpoch
	ongoing := before.State == record.TransactionOngoing
	switch {
	case before.State == record.PrepareCommit:
		return t.State == record.CompleteCommit
	case before.State == record.PrepareAbort:
		return t.State == record.CompleteAbort
	case t.State == record.TransactionOngoing:
		return keeps && t.ProducerEpoch == before.ProducerEpoch
	case t.State == record.TransactionEmpty:
		return bumps && !ongoing
	}
	return keeps && bumps && (t.State == record.PrepareAbort || t.State == record.PrepareCommit && ongoing)
}

func describeTransaction(t record.Transaction) string {
	partitions := spell.Several(len(t.Partitions), "partition", "partitions")
	return fmt.Sprintf("%v for producer %d, epoch %d, with %s", t.State, t.ProducerID, t.ProducerEpoch, partitions)
}

// unmarked names a partition in which the prepared transaction t has committed records and no committed marker. A partition that
// has been asked to mirror since takes no markers.
func unmarked(l *ledger.Ledger, c id.Cluster, t record.Transaction) (_ *ledger.Part, why string) {
	for _, p := range t.Partitions {
		pt := l.Seek(p)
		if pt == nil {
			continue
		}
		for _, b := range slices.Backward(pt.In[c].History.Batches) {
			if !b.Held || b.Committed == 0 || !b.Transactional || b.ProducerID != t.ProducerID {
				continue
			}
			topic := l.Topic(pt)
			writable := topic.DesiredBy[c] < b.Committed && (topic.Desired[c] == record.WantNone || topic.Desired[c] == record.WantStopped)
			if writable && b.Produced && b.ProducerEpoch == t.ProducerEpoch-1 {
				return pt, l.Where(pt, c) + " has no committed marker after " + spell.Batch(b.Batch)
			}
			break
		}
	}
	return nil, ""
}

// admits reports whether a group with that membership record may store g. Only its current member commits while it is active.
func admits(members, g record.GroupRecord) bool {
	switch {
	case g.Kind == record.GroupMetadata:
		return g.Generation > members.Generation || g.Generation == members.Generation && g.Member == 0
	case g.Tombstone || g.Origin == record.CommitLower:
		return true
	case g.Origin == record.CommitMember:
		return members.Member != 0 && g.Generation == members.Generation
	}
	return members.Member == 0
}
