package runner

import (
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/failure"
)

// ResultTable gives a run's result for each topic and group, and the cause of each loss. docs/file-formats.md describes its keys.
type ResultTable = result.Table

// Table returns the result table of a finished run, or nil for another. It has causes and times only if [Run] made the result.
func (r *Result) Table() *ResultTable {
	if r.Ledger == nil {
		return nil
	}
	if r.withJournal != nil && !r.Stopped {
		if repeated, err := r.withJournal(); err == nil {
			return repeated.Table()
		}
	}
	return result.New(r.Ledger, r.journal)
}

// beginJournal gives the result the journal from which its table is made. It must precede the first event.
func (r *Execution) beginJournal() {
	journal := result.NewJournal(r.Scenario, handle{r})
	if r.layout.Protocol.SaysLogAlignment() { // only aligned does
		journal.CompareWithPrototype(r.layout.Protocol.SyncsStopped())
	}
	r.noteInitialOffsets(journal)
	r.Result.journal = journal
}

// endJournal completes the journal of the finished run.
func (r *Execution) endJournal() {
	journal, expectations := r.Result.journal, r.Scenario.Expect
	journal.End(r.Ledger(), r.World.Now(), r.losses().Accepted(expectations), r.losses().Bounded(expectations, view{r}))
	for _, x := range r.Result.Refused {
		journal.Refuse(x.Step, x.Line, x.Text, r.whyRefused(calls.Refusal(x)))
	}
}

// lossFirst returns the failures in the order in which reports print them.
func (r *Result) lossFirst() (list []Failure) {
	for _, f := range failure.LossFirst(r.failures()) {
		list = append(list, Failure(f.Statement))
	}
	return list
}
