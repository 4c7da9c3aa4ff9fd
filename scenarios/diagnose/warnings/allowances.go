package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// checkAllowances warns of a recovery point objective that allows for every record that the scenario writes.
func (r *Review) checkAllowances() {
	for _, e := range r.Layout().Scenario.Expect {
		noLoss, _ := expect.AsNoLoss(e.Do)
		for _, a := range noLoss.Allowances {
			if a.Category != format.Lost.String() || a.N == 0 {
				continue
			}
			if vacuous, why, remedy := r.vacuousLossBound(format.ReportIs{TP: a.TP, N: a.N, AtMost: true}); vacuous {
				r.cannotFail(&e, fmt.Sprintf("cannot exceed `%v`: %s", a, why), remedy)
			}
		}
	}
}

// checkAvoidableLosses warns of an allowance or a bound that accepts more than the lag of a running mirror.
func (r *Review) checkAvoidableLosses() {
	losses, all := r.Losses(), r.Layout().Scenario.Expect
	if !losses.Final || !slices.ContainsFunc(all, expect.IsLimit) {
		return
	}
	unstated := slices.DeleteFunc(slices.Clone(result.AvoidablyLost(r.Table())), r.isCountedExactly)
	if len(unstated) == 0 {
		return
	}
	for _, e := range all {
		accepts := losses.AcceptedBy(e.Do, all, r.Checked())
		accepted := slices.DeleteFunc(slices.Clone(unstated), func(x result.Avoidable) bool { return !accepts(x.Breach) })
		if len(accepted) > 0 {
			d := diagnosis{problem: "accepts " + result.DescribeAvoidable(accepted), ruledOutBy: format.NoLoss{}}
			d.remedy = "a recovery point objective is only for the lag of a running mirror, so remove that cause"
			if count, ok := losses.LineThatCounts(accepted[0].Breach, r.Checked()); ok {
				d = r.acceptedAtEnd(d, count)
			}
			r.diagnosedHarm(AvoidableLoss, e.Line, e.String(), d)
		}
	}
}

// countedLoss is a lost or skipped record that an exact count has included. What a count accepts also depends on its category, so each
// count has an occurrence of its own.
type countedLoss struct {
	record expect.Identity
	count  format.Expectation // a format.ReportIs or a format.GroupReadIs
}

func (countedLoss) isOccurrence() {}

func (r *Review) lossesShownBy(line metLine) (shown []occurrence) {
	for _, x := range r.Losses().Shown(line.Expectation, line.how == skippedInPlace) {
		shown = append(shown, countedLoss{x, line.Expectation})
	}
	return shown
}

// hasShown reports whether an exact count included b when it was met.
func (r *Review) hasShown(count format.Expectation, b expect.Breach) bool {
	return r.acceptance.has(countedLoss{b.Identity(), count})
}

// isCounted reports whether some line counts b. A line that is checked at the end has seen every loss.
func (r *Review) isCounted(b expect.Breach) bool {
	return slices.ContainsFunc(r.Layout().Scenario.Expect, func(e format.Expect) bool {
		return r.Losses().Counts(e.Do, b) && (expect.IsCheckedAtEnd(e) || r.hasShown(e.Do, b))
	})
}

// orCountAtEnd is the clause of a remedy that names the line which counts b. It is "" if no count has the category of b.
func (r *Review) orCountAtEnd(b expect.Breach) string {
	if count, ok := r.Losses().LineThatCounts(b, r.Checked()); ok {
		return ", or " + r.acceptAtEnd(count)
	}
	return ""
}

// isCountedExactly reports whether the scenario intends the loss of x. A count is taken where its line stands, so it must follow the write.
func (r *Review) isCountedExactly(x result.Avoidable) bool {
	return slices.ContainsFunc(r.Layout().Scenario.Expect, func(e format.Expect) bool {
		return e.After >= x.Step && r.Losses().CountsExactly(e.Do, x.Breach) && r.hasShown(e.Do, x.Breach)
	})
}

// checkUncheckedLosses warns, at the first bound on lost records, of the losses that no expectation counts. Such a bound says that the
// user cares about losses, but it covers neither groups nor other topics. Without one, only the skips of from= get a warning.
func (r *Review) checkUncheckedLosses() {
	all := r.Layout().Scenario.Expect
	i := slices.IndexFunc(all, func(e format.Expect) bool {
		bound, ok := e.Do.(format.ReportIs)
		return ok && expect.BoundsRecords(bound)
	})
	if !r.Losses().Final {
		return
	}
	if i < 0 {
		r.checkOwnOffsets()
		return
	}
	losses, first := r.Losses().Unchecked(r.isCounted)
	if len(losses) == 0 {
		return
	}
	problem := "does not count " + losses[0]
	if more := len(losses) - 1; more > 0 {
		problem += fmt.Sprintf(", and %d more", more)
	}
	remedy := fmt.Sprintf("write `expect no-loss except %s` to check everything else", all[i].Do.AppendText(nil))
	r.overlooks(&all[i], problem, remedy+r.orCountAtEnd(first))
}
