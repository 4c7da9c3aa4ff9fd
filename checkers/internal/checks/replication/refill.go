package replication

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// checkRefill verifies, for log-matching, that a replica refills a compaction gap only with the batch that it once had there, and
// keeps the records that were left of it. The log that it reads may have diverged inside the gap.
func checkRefill(l *ledger.Ledger, pt *ledger.Part, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.LogMatching)
	refilled := typed.AsRefilled(e).Batch
	for _, was := range l.Cut {
		var problem string
		switch {
		case !committed.Same(was.Batch, refilled):
			problem = "its log had " + spell.Contents(was.Batch) + " there"
		case was.Now != nil && !refilled.Covers(was.Now):
			problem = "that drops records of " + spell.Contents(was.Now)
		default:
			continue
		}
		subject := checks.Replica(l, symptom.WrongRefill, pt, e.Node).Batch(refilled)
		did := subject.Replica() + " refilled a compaction gap with " + spell.Contents(refilled)
		r.Violated(property.LogMatching, subject.Complaint(did+", but "+problem, problem, did, was.Index, e))
		return
	}
}
