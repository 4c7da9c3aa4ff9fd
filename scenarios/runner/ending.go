package runner

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/narrate"
)

// cutShort records why the run ends before its scenario does. The first reason stands.
func (r *Execution) cutShort(why string) {
	if r.Result.CutShort == "" {
		r.Result.CutShort = fmt.Sprintf("the run was cut short at %s, because %s", narrate.Time(r.World.Now()), why)
	}
}

// noteEarlyEnd records the reason if the run has ended before its last step was over.
func (r *Execution) noteEarlyEnd() {
	left := len(r.At.Steps) - 1 - r.At.Next
	switch {
	case r.breached():
		r.cutShort("the leader under test failed")
	case r.failed():
		r.cutShort("a model assertion failed")
	case r.At.Phase == Finished && left > 0 && len(r.Result.Failures) > 0 && !r.Result.Stopped:
		r.cutShort("a step did not finish; " + ledger.Several(left, "later step", "later steps") + " did not run")
	}
}

// unanswered returns the steps that have failed only since the given refusals. At the end of a run the clients give up their open
// requests, and the history records that as a timeout, because the checkers need a result for every request.
func (r *Execution) unanswered(refused []calls.Refusal) []calls.Refusal {
	return slices.DeleteFunc(r.refusals(), func(x calls.Refusal) bool { return slices.ContainsFunc(refused, x.SameStep) })
}
