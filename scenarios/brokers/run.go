package brokers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"mirrorsim/scenarios/brokers/internal/drive"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Options configure Run.
type Options struct {
	KafkaHome string   // a distribution or built checkout
	Protocol  string   // the model's revision; default: aligned, whatever the scenario says
	Sets      []string // protocol options, as NAME=TOKEN
	Seeds     []uint64 // of operator sequences to generate in addition to the scenarios
	Runs      int      // of each scenario; default: 1
	Jobs      int      // sets of clusters at a time; default: 1
	Keep      string   // a new or empty directory for the evidence and the brokers' files; default: nothing is kept
	// Progress, if not nil, is called at the start and after each step.
	Progress func(done, total int)
	// Ended, if not nil, is called with one line of text for each run, as soon as its result is known. Calls do not overlap.
	Ended func(line string)
	// Status, if not nil, is called with one line of text: first with the expected duration, and then with what a run is waiting for,
	// whenever brokers start and every 20 seconds. Calls do not overlap with each other or with Ended.
	Status func(line string)

	unpredicted []Result // generated sequences that the model does not complete
	driver      driver   // nil for the brokers in KafkaHome
}

// Run runs the scenarios. An error means that the input was refused, Kafka did not start or ctx was canceled. If runs had ended
// by then, their report is returned with the error. No process that it started outlives it.
func Run(ctx context.Context, scenarios []*format.Scenario, o Options) (*Report, error) {
	runs, err := o.plan(ctx, scenarios)
	if err != nil {
		return nil, err
	}
	results, err := o.execute(ctx, runs, func(_ *drive.Run, res Result) bool {
		o.log(res.heading())
		return false
	})
	if len(results) == 0 {
		return nil, err
	}
	report := reportOf(runs, results, o.unpredicted)
	if report.Exit == 0 && report.Unfinished > 0 {
		report.Exit = 4
	}
	return report, err
}

func (o *Options) log(line string) {
	if o.Ended != nil {
		o.Ended(line)
	}
}

// plan simulates every scenario, and reports all that cannot run on brokers.
func (o *Options) plan(ctx context.Context, scenarios []*format.Scenario) (runs []*drive.Run, refused error) {
	for _, seed := range o.Seeds {
		s, err := outcome.Generate(seed)
		if err != nil {
			return nil, err
		}
		scenarios = append(slices.Clip(scenarios), s)
	}
	if len(scenarios) == 0 {
		return nil, errors.New("no scenario to run")
	}
	for i, s := range scenarios {
		if slices.ContainsFunc(scenarios[:i], func(other *format.Scenario) bool { return other.Name == s.Name }) {
			return nil, fmt.Errorf("two scenarios are named %s", s.Name)
		}
		design, err := runner.Choose(s, cmp.Or(o.Protocol, outcome.Revision), o.Sets)
		if err != nil {
			return nil, err
		}
		model, err := outcome.NewModel(ctx, s, design)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		generated := i >= len(scenarios)-len(o.Seeds)
		if err != nil && generated { // not the user's mistake, so the others still run
			o.unpredicted = append(o.unpredicted, Result{
				Scenario: s.Name,
				Brokers:  inconclusive,
				Model:    inconclusive,
				Doubts:   []string{err.Error()},
			})
			continue
		} else if refused = errors.Join(refused, err); err != nil {
			continue
		}
		model.Generated = generated
		model.Rivals, _ = outcome.FixOf(s)
		for range max(o.Runs, 1) {
			runs = append(runs, &drive.Run{Model: model})
		}
	}
	if len(runs) == 0 && refused == nil {
		return nil, errors.New(o.unpredicted[0].Doubts[0])
	}
	return runs, refused
}
