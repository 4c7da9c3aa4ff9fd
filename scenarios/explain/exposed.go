package explain

import (
	"cmp"
	"context"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Exposed returns the root causes whose fixes together remove every property violation of s under c on the default schedule.
// It returns nil if no property is violated, or if the fixes leave a violation.
//
// It is meant for scenarios with expectations: where several fixes remove a violation, the one that leaves the fewest failures
// names the finding, and then one whose own scenario violates the most similar properties.
// Unlike [Classify], it does not ask whether the scenario's own options are to blame.
func Exposed(ctx context.Context, s *format.Scenario, c protocol.Config) ([]Finding, error) {
	t := newTrial(s, runner.Options{})
	var list []Finding
	for range maxFailures {
		problems := t.run(ctx, c).Problems()
		if len(problems) == 0 || problems[0].Property == runner.Expectation { // violations come first
			return list, t.err
		}
		p := problems[0]
		cures := slices.DeleteFunc(flawsOf(c, p.Property, s), func(f *flaw) bool {
			return violationCount(t.run(ctx, f.fix.on(c)), p.Property) >= violationCount(t.run(ctx, c), p.Property)
		})
		if len(cures) == 0 {
			break
		}
		symptoms := slices.Sorted(slices.Values(t.run(ctx, c).ViolatedProperties()))
		distance := map[*flaw]float64{}
		for _, f := range cures {
			own := slices.Sorted(slices.Values(newTrial(f.finding, runner.Options{}).run(ctx, c).ViolatedProperties()))
			distance[f] = float64(len(t.run(ctx, f.fix.on(c)).Problems())) - resemblance(symptoms, own)/2
		}
		best := slices.MinFunc(cures, func(a, b *flaw) int { return cmp.Compare(distance[a], distance[b]) })
		list, c = appendNew(list, describe(rootOf(best.finding))), best.fix.on(c)
	}
	return nil, t.err
}

func violationCount(r *runner.Result, property string) int {
	for _, v := range r.Verdicts {
		if v.Property == property {
			return int(v.Count)
		}
	}
	return 0
}
