package explain

import (
	"context"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// FindingsBehind returns the findings and limits that explain the violations of r, which is the result of running s with o under d. A
// finding explains a violation if its mechanism precedes it and its fix removes it, whether or not the scenario passes with that fix.
//
// It takes a few runs for each violated property. Unlike [Classify], it does not decide whether any other violation is new.
func FindingsBehind(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *runner.Result) ([]Finding, error) {
	c, err := newInquiry(s, d, o)
	if err != nil || c.design.Config.Leader != nil {
		return nil, err
	}
	config := c.design.Config
	c.results[config] = &diagnose.Diagnosis{Result: r}
	var list []Finding
	for _, p := range r.Problems() {
		if p.Property == runner.Expectation {
			continue
		}
		occurred := c.occurred(ctx, config, p)
		suspects := occurred.flawsOf(config)
		cure := c.smallestFix(ctx, suspects, func(fixed *diagnose.Diagnosis) bool {
			_, remains := fixed.Find(p.Property, p.Group)
			return !remains && !fixed.ReachedBound
		})
		for _, flaw := range blame(config, cure, suspects) {
			list = appendNew(list, summary([]Finding{describe(flaw, false)}, occurred)...)
		}
	}
	list = appendNew(list, c.limitsIn(ctx, config)...)
	return list, c.err
}
