package failover

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// failureHasCause checks that a broker which stores FAILED has met a cause of the stored reason. A cause justifies one failure, and
// expires once the broker mirrors again. Only the coordinator's event has the reason, so each write of FAILED carries its writer's
// causes until it is stored.
type failureHasCause struct {
	attempts []attempt
	writes   []failedWrite // oldest first
	stored   reasons       // those that FAILED has been stored with
}

// keptWrites bounds the writes of FAILED that wait to be stored. An older one is not checked.
const keptWrites = 16

type failedWrite struct {
	request uint32
	writer  id.Node
	index   uint64
	causes  reasons
}

// attempt is what one broker has met since it last entered FAILED.
type attempt struct {
	broker id.Node
	state  record.State

	recent  reasons // met since the last fetch response that matched the log
	earlier reasons // met before that response, which may be the one that has the bad batch
	spent   reasons // those of the failure that it is in, which it may store again

	writing     bool        // it has asked to store a state, and has not been told of success
	silentSince id.Duration // the source's last response, or the end of the last failure
}

// reasons is a set of record.Reason.
type reasons uint32

func reasonsOf(list ...record.Reason) (set reasons) {
	for _, reason := range list {
		set |= 1 << reason
	}
	return set &^ (1 << record.NoReason)
}

// causeOf describes the cause that justifies each reason.
var causeOf = [record.NumReasons]string{
	record.SourceUnreachable: "a request to the source that timed out or failed",
	record.CorruptBatch:      "a batch that failed its CRC check",
	record.StaleSource:       "a batch above the source's leader epoch",
	record.StorageError:      "a full disk",
	record.SourceDeleted:     "a source without the topic",
	record.SourceReplaced:    "a response from another cluster",
	record.RemoteStorage:     "tiered storage on the topic",
	record.SourceDiverged:    "a divergence after PREPARING",
	record.ReverseActive:     "a lookup that was refused because of a reverse mirror",
	record.PositionMissing:   "a lookup that found no LME",
	record.PartitionMissing:  "a source without the partition",
	record.AppendRejected:    "a batch that conflicts with an open transaction",
	record.EqualNumbers:      "a source with this cluster's number",
}

func (x *failureHasCause) observe(f fact, r *checks.Reporter) {
	switch f := f.(type) {
	case *causeSeen:
		x.of(f.Node).meet(f.Reason)
	case *sourceResponded:
		x.of(f.Node).responded(f)
	case *stateAssumed:
		x.of(f.Node).enter(f)
	case *readReturned:
		a := x.of(f.Node)
		a.writing, a.spent = false, 0
		if f.Value.State == record.Failed {
			a.spent = x.stored
		}
	case *writeReturned:
		x.of(f.Node).writing = false
	case *stateRequested:
		x.requested(f)
	case *stateStored:
		x.check(f, r)
	}
}

func (x *failureHasCause) of(broker id.Node) *attempt {
	i, found := slices.BinarySearchFunc(x.attempts, broker, func(a attempt, n id.Node) int { return int(a.broker) - int(n) })
	if !found {
		x.attempts = slices.Insert(x.attempts, i, attempt{broker: broker})
	}
	return &x.attempts[i]
}

func (a *attempt) meet(reason record.Reason) {
	if reason != record.SourceDiverged || a.state != record.Preparing { // removing a divergence is the purpose of PREPARING
		a.recent |= reasonsOf(reason)
	}
}

func (a *attempt) responded(f *sourceResponded) {
	a.silentSince = f.Ledger.Now
	if f.Matches {
		a.earlier, a.recent = a.recent, 0
	}
}

func (a *attempt) enter(f *stateAssumed) {
	switch a.state = f.Value.State; {
	case a.state == record.Failed:
		a.spent, a.earlier, a.recent = a.causes(&f.Head), 0, 0
	case !a.writing: // otherwise it acts before it stores, and the write of FAILED may still be queued
		a.spent = 0
	}
	if f.From == record.Failed {
		a.silentSince = f.Ledger.Now
	}
}

func (a *attempt) causes(h *Head) reasons {
	met := a.recent | a.earlier | a.spent
	if h.Ledger.Topology.ReportsCauses {
		return met
	}
	return met | a.possibleCauses(h)
}

// possibleCauses stands in for FailureCauseSeen in a history that lacks it. It returns the causes that other events do not rule out.
func (a *attempt) possibleCauses(h *Head) reasons {
	l := h.Ledger
	possible := reasonsOf(record.StaleSource, record.SourceDeleted, record.SourceReplaced, record.RemoteStorage, record.PartitionMissing,
		record.AppendRejected, record.EqualNumbers)
	if l.Now-a.silentSince >= l.Topology.FetchTimeout {
		possible |= reasonsOf(record.SourceUnreachable)
	}
	if slices.ContainsFunc(h.Part.In, (*ledger.ClusterPart).WasCorrupt) {
		possible |= reasonsOf(record.CorruptBatch)
	}
	if l.Metadata.Nodes[a.broker].WasFull {
		possible |= reasonsOf(record.StorageError)
	}
	return possible
}

func (x *failureHasCause) requested(f *stateRequested) {
	a := x.of(f.Node)
	a.writing = true
	if f.Value.State != record.Failed || f.Ledger.Now == 0 { // the cause of an initial state lies before the history
		return
	}
	x.writes = slices.DeleteFunc(x.writes, func(w failedWrite) bool { return w.request == f.Request }) // a restart reuses request ids
	x.writes = append(x.writes, failedWrite{request: f.Request, writer: f.Node, index: f.Index, causes: a.causes(&f.Head)})
	x.writes = x.writes[max(len(x.writes)-keptWrites, 0):]
}

func (x *failureHasCause) check(f *stateStored, r *checks.Reporter) {
	if f.Value.State != record.Failed {
		return
	}
	x.stored |= reasonsOf(f.Reason)
	i := slices.IndexFunc(x.writes, func(w failedWrite) bool { return w.request == f.Request })
	if i < 0 { // an initial state, a duplicate, or a write that no event shows
		return
	}
	write := x.writes[i]
	x.writes = slices.Delete(x.writes, i, i+1)
	r.Exercised(property.LegalState)
	if write.causes&reasonsOf(f.Reason) != 0 {
		return
	}
	subject := f.subject(symptom.GroundlessFailure).On(write.writer).InState(record.Failed)
	claim := fmt.Sprintf("%s: %s stored FAILED", f, f.Ledger.Name(write.writer))
	missing := "it gave no reason"
	if f.Reason != record.NoReason && int(f.Reason) < record.NumReasons {
		claim += " with reason " + f.Reason.Token()
		missing = "that takes " + causeOf[f.Reason] + ", and it has met none since it last failed or made progress"
	}
	r.Violated(property.LegalState, f.violation(subject, write.index, claim, missing))
}

func (x *failureHasCause) clone() failureHasCause {
	return failureHasCause{slices.Clone(x.attempts), slices.Clone(x.writes), x.stored}
}

func (x *failureHasCause) appendState(dst []byte) []byte {
	for _, a := range x.attempts {
		if a.recent|a.earlier|a.spent == 0 { // its other fields repeat the broker's own state
			continue
		}
		dst = checks.AppendInts(dst, int64(a.broker), int64(a.state)<<1|checks.Bits(a.writing), int64(a.recent), int64(a.earlier), int64(a.spent))
	}
	for _, w := range x.writes {
		dst = checks.AppendInts(dst, int64(w.writer), int64(w.causes))
	}
	return checks.AppendInts(dst, int64(len(x.writes)), int64(x.stored))
}
