package review

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner/internal/loss"
)

// checkAllowances warns of a recovery point objective that allows for every record that the scenario writes.
func (r *Review) checkAllowances() {
	for _, e := range r.Layout().Scenario.Expect {
		noLoss, _ := loss.AsNoLoss(e.Do)
		for _, a := range noLoss.Allowances {
			if a.Category != format.Lost.String() || a.N == 0 {
				continue
			}
			if vacuous, why, remedy := r.vacuousLossBound(format.ReportIs{TP: a.TP, N: a.N}); vacuous {
				r.cannotFail(&e, fmt.Sprintf("cannot exceed `%v`: %s", a, why), remedy)
			}
		}
	}
}

// checkAvoidableLosses warns of a recovery point objective that accepts more than the lag of a running mirror.
func (r *Review) checkAvoidableLosses() {
	scenario := r.Layout().Scenario
	avoidable := sync.OnceValue(func() []result.Avoidable { return result.AvoidablyLost(r.Table()) })
	for _, e := range scenario.Expect {
		noLoss, _ := loss.AsNoLoss(e.Do)
		for _, a := range noLoss.Allowances {
			if a.Category != format.Lost.String() || !r.Losses().Final {
				continue
			}
			for _, x := range avoidable() {
				if topic, _, _ := strings.Cut(x.Topic, "#"); x.Cluster == a.TP.Cluster && scenario.Covers(a.TP, topic, a.TP.Partition) {
					r.harm(AvoidableLoss, e.Line, e.String(), "accepts "+x.Text,
						"a recovery point objective is only for the lag of a running mirror, so remove that cause")
				}
			}
		}
	}
}

// checkUncheckedLosses warns, at the first bound on lost records, of the losses that no expectation counts. Such a bound says that the
// user cares about losses, but it covers neither groups nor other topics. Without one, only the skips of from= get a warning.
func (r *Review) checkUncheckedLosses() {
	all := r.Layout().Scenario.Expect
	i := slices.IndexFunc(all, func(e format.Expect) bool {
		bound, ok := e.Do.(format.ReportIs)
		return ok && loss.BoundsRecords(bound)
	})
	if !r.Losses().Final {
		return
	}
	if i < 0 {
		r.checkOwnOffsets()
		return
	}
	losses := r.Losses().Unchecked(all)
	if len(losses) == 0 {
		return
	}
	problem := "does not count " + losses[0]
	if more := len(losses) - 1; more > 0 {
		problem += fmt.Sprintf(", and %d more", more)
	}
	remedy := fmt.Sprintf("write `expect no-loss except %s` to check everything else", all[i].Do.AppendText(nil))
	r.overlooks(&all[i], problem, remedy)
}
