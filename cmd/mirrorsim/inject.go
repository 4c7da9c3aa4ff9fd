package main

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/inject"
	"mirrorsim/scenarios/runner"
)

// injectLevels are the fault levels without "none".
var injectLevels = generate.Levels()[1:]

func addInject(c *cobra.Command, level *string, seedFlag string) {
	usage := "with " + seedFlag + ", add random faults of `LEVEL` to the scenario: " + strings.Join(injectLevels, ", ")
	c.Flags().StringVar(level, "inject", "", usage)
}

// parseInject returns the level of --inject, or NoFaults if the flag is absent.
func parseInject(word string) (generate.Level, error) {
	level, _ := generate.ParseLevel(word)
	if word != "" && level == generate.NoFaults {
		return level, wrongValue("inject", word, "not a level with faults", injectLevels...)
	}
	return level, nil
}

// inject adds the faults of x's seed to its scenario.
func (x *source) inject(level generate.Level) (err error) {
	x.level = level
	if x.scenario, err = inject.Faults(x.scenario, *x.seed, x.level); err != nil {
		return &format.InputError{Word: x.name, Message: x.name + ": " + err.Error()}
	}
	x.options, x.injected = x.options.WithLevel(*x.seed, x.level), true
	x.command += " --inject " + level.String()
	return nil
}

// verifyRuns is runner.Verify with faults of the level, if it has any, injected into the run of each seed.
func verifyRuns(
	ctx context.Context,
	name string,
	s *format.Scenario,
	d *runner.Design,
	seeds int,
	level generate.Level,
	progress func(runner.Progress),
) ([]runner.Check, error) {
	ctx = runner.WithProgress(ctx, progress)
	if level == generate.NoFaults {
		return runner.Verify(ctx, name, s, d, seeds)
	}
	if seeds == 0 {
		return nil, together("inject", "random faults need seeds", "with --seeds N")
	}
	list, err := runner.Verify(ctx, name, s, d, 0)
	if err != nil {
		return nil, err
	}
	for seed := range uint64(seeds) {
		x, err := verifiedRun(s, name, d, &seed, level)
		if err != nil {
			return nil, err
		}
		x.options.Stop = func() bool { return ctx.Err() != nil }
		x.options.Progress = func(p runner.Progress) {
			p.Seed = &seed
			progress(p)
		}
		r, err := runner.Run(x.scenario, x.options)
		if err != nil || ctx.Err() != nil {
			return list, err
		}
		list = append(list, runner.Check{Scenario: name, Seed: &seed, Problem: r.Summary(), Command: x.command, Result: r})
	}
	return list, nil
}

// verifiedRun returns one run of a verification. A nil seed is the default schedule, which gets no injected faults.
func verifiedRun(s *format.Scenario, name string, d *runner.Design, seed *uint64, injected generate.Level) (*source, error) {
	x := &source{
		scenario: s,
		name:     name,
		seed:     seed,
		command:  runner.Reproduce(name, d, seed),
		options:  runner.Options{Protocol: d.Config, CrossCheck: true},
	}
	if seed == nil {
		return x, nil
	}
	if x.options = x.options.WithSeed(*seed); injected == generate.NoFaults {
		return x, nil
	}
	return x, x.inject(injected)
}
