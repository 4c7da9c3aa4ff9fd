package shrinkrule

import (
	"context"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Rule reports whether a smaller scenario, whose run has failure p, may be the result. It reports false if it runs out of time.
// The minimizer also calls it after an interruption, to check the smallest scenario so far.
type Rule func(smaller *format.Scenario, p runner.Problem) bool

// Finder returns the rule for failure p of the original run, or nil if that failure has none. The minimizer calls it once.
type Finder func(original *runner.Result, p runner.Problem) Rule

type key struct{}

// With returns a context under which the minimizer follows the rule that find returns.
func With(ctx context.Context, find Finder) context.Context {
	return context.WithValue(ctx, key{}, find)
}

// Find calls the finder of ctx. It returns nil if there is none.
func Find(ctx context.Context, original *runner.Result, p runner.Problem) Rule {
	if find, ok := ctx.Value(key{}).(Finder); ok {
		return find(original, p)
	}
	return nil
}
