package explain

import (
	"context"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// PassesWith returns a minimal list of published fixes, as NAME=TOKEN, with which a failed run has no failure at all. r is the result
// of running s with o under d. The list is empty if there is no such fix, or if the leader is not the built-in one.
func PassesWith(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *runner.Result) ([]string, error) {
	c, err := newInquiry(s, d, o)
	if err != nil || c.design.Config.Leader != nil || !r.Violated() {
		return nil, err
	}
	config := c.design.Config
	var suspects []*flaw
	for _, p := range r.Problems() {
		suspects = appendNew(suspects, c.occurred(ctx, config, p).first(c.suspects(config, p.Property, r, s))...)
	}
	passes := func(f fix) bool { return !c.run(ctx, f.on(config)).Violated() }
	f := cure(config, suspects, c.own, passes)
	if c.err != nil {
		return nil, c.err
	}
	return reduce(f, passes).strings(), c.err
}

// Remedy puts the result of [PassesWith] into words.
func Remedy(fixes []string) string {
	if len(fixes) == 0 {
		return "no published fix of the protocol makes this run pass, so check the scenario's steps and expectations first"
	}
	return "this run passes only with a fix: --set " + strings.Join(fixes, " --set ")
}
