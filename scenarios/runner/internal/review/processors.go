package review

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/loss"
)

// checkProcessors warns of an exactly-once expectation that is met without having checked every input. If a scenario checks for losses,
// it also warns of a processor's faults that no line checks.
func (r *Review) checkProcessors() {
	if !r.Losses().Final {
		return
	}
	all := r.Layout().Scenario.Expect
	for _, report := range r.Ledger().ProcessorReports() {
		app := r.Ledger().Name(report.Client)
		wrong := report.Summary()
		own := slices.IndexFunc(all, func(e format.Expect) bool { return e.Do == format.ExactlyOnce{Client: app} })
		other := slices.IndexFunc(all, loss.IsCheckedAtEnd)
		switch {
		case own >= 0 && wrong == "":
			r.checkExactlyOnce(&all[own], &report)
		case own < 0 && other >= 0 && report.Faults() > 0:
			r.warn(CannotFail, all[other].Line, all[other].String(), "does not check the results of "+app+": "+wrong,
				"add `expect exactly-once "+app+"`")
		}
	}
}

func (r *Review) checkExactlyOnce(e *format.Expect, report *ledger.ProcessorReport) {
	switch {
	case report.Undecided > 0:
		problem := "cannot judge up to " + checkers.Several(report.Undecided, "input", "inputs") +
			", which were deleted or are still being committed"
		r.warn(CannotFail, e.Line, e.String(), problem, "keep the records for longer, or let the processor finish")
	case report.Inputs == 0:
		r.warn(CannotFail, e.Line, e.String(), "checks nothing: the processor has no input", "produce to its input topic")
	}
}
