package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/faults"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// runSource is what the command line says of a run: of which scenario, under which design, on which schedule.
type runSource struct {
	design    designFlags
	name      string // of a scenario or a file
	generated bool   // the generated scenario of the seed instead
	example   bool   // the command line names no scenario, so the scenario's own revision gives way to the default one
	seed      string // empty: the calm schedule
	level     string
	inject    string // the level of the faults to add to the scenario; empty: none
	reported  string // the simulation version that the seed comes from; empty: not given
	policy    policyFlags
}

// faultsGenerated says what a fault level means to a command that runs both written and generated scenarios.
const faultsGenerated = "\n(with a SCENARIO, it only sets the rate of message delay and loss; see --inject)"

// add adds the flags.
func (f *runSource) add(c *cobra.Command) {
	f.design.add(c, ofScenario)
	c.Flags().StringVar(&f.seed, "seed", "", "make only the run with the random schedule of `SEED`, 0 to 2^53-1;\n"+
		"\"slow\" is the run in which mirrors and consumers lag")
	addFaults(c, &f.level, faultsGenerated)
	addInject(c, &f.inject)
	c.Flags().StringVar(&f.reported, "simulation", "", "the simulation `VERSION` that the seed comes from; a different one is reported")
	c.PreRun = func(c *cobra.Command, args []string) {
		if level, _ := faults.ParseLevel(f.level); level != faults.None && len(args) > 0 && f.seed != "" && f.inject == "" {
			fmt.Fprintf(c.ErrOrStderr(), "mirrorsim: note: --faults adds no faults to a written scenario, and only sets the rate of "+
				"message delay and loss. Use --inject %v for crashes and network partitions.\n", level)
		}
		if f.foreign() {
			fmt.Fprintf(c.ErrOrStderr(), "mirrorsim: warning: the seed comes from simulation version %s, but this build has %s, "+
				"so it may be a different run. Use that version to shrink it to a file.\n", f.reported, runner.SimulationVersion())
		}
	}
}

var simulationVersion = regexp.MustCompile(`^[0-9a-f]+-[0-9a-f]+$`)

// foreign reports whether the seed comes from another simulation version.
func (f *runSource) foreign() bool {
	return simulationVersion.MatchString(f.reported) && f.reported != runner.SimulationVersion()
}

// source is a scenario that can be run, and one of its runs.
type source struct {
	plan    assess.Plan
	written *format.Scenario // as it was read or generated

	name     string
	design   *runner.Design
	level    faults.Level
	made     bool  // the scenario is generated, with the faults of the level
	chosenAt []int // the lines of the scenario's file that have its schedule

	*assess.Run // the one that the command describes
}

// load finds the scenario, and prepares the run that the flags select.
func (f *runSource) load() (*source, error) {
	x := &source{name: f.name, made: f.generated}
	var err error
	if x.level, err = parseLevel("faults", f.level); err != nil {
		return nil, err
	}
	injected, err := parseInject(f.inject)
	if err != nil {
		return nil, err
	}
	seed, err := f.selectedSeed(x.level)
	if err != nil {
		return nil, err
	}
	switch {
	case f.generated && f.policy.seeds != nil:
		return nil, together("seeds", "a generated scenario has one seed", "--seed N", "mirrorsim sweep --count N")
	case seed != nil && f.policy.seeds != nil:
		return nil, together("seeds", "--seed selects one run", "either --seed N or --seeds N")
	case f.inject != "" && (f.generated || x.level != faults.None):
		return nil, together("inject", "adds faults to a written scenario, at its own level", "with a SCENARIO and without --faults")
	case f.reported != "" && !simulationVersion.MatchString(f.reported):
		return nil, wrongValue("simulation", f.reported, "not a simulation version", "a version as mirrorsim --version prints it")
	case f.reported != "" && seed == nil:
		return nil, together("simulation", "says where a seed comes from", "with --seed N")
	case f.generated && seed == nil:
		return nil, wrongValue("faults", f.level, "generating a scenario needs a seed", "with --seed N", "with a SCENARIO")
	case f.generated:
		x.written = generate.Generate(*seed, x.level)
		x.name = x.written.Name
	case x.level != faults.None && seed == nil:
		return nil, wrongValue("faults", f.level, "adds no faults to a written scenario, and its random delays need a seed",
			"--inject "+f.level+" --seed N, for faults", "with --seed N, for delays and lost messages", "none")
	default:
		if x.written, x.chosenAt, err = loadWithLines(f.name); err != nil {
			return nil, err
		}
		if !isFile(f.name) && !strings.HasPrefix(f.name, corpusPrefix) {
			x.name = x.written.Name // as the catalogue writes it
		}
	}
	design := f.design
	if f.example && design.revision == "" && design.leader == nil {
		design.revision = runner.DefaultRevision
	}
	if x.design, err = design.choose(design.asSuiteCase(x.name, x.written)); err != nil {
		return nil, err
	}
	if err := runner.Runnable(x.written, x.design.Config); err != nil {
		return nil, err
	}
	x.plan = newPlan(x.name, x.written, x.design, injected, f.policy)
	if seed == nil && injected != faults.None && !hasSeeds(&x.plan) {
		return nil, together("inject", "random faults need a seed", "with --seed N")
	}
	if x.Run, err = x.plan.Prepare(seed); err != nil {
		return nil, err
	}
	switch {
	case f.generated:
		x.Options, x.Command = x.Options.WithLevel(*seed, x.level), sweep.ReproduceSeed(x.design, *seed, x.level)
	case x.level != faults.None:
		x.Options = x.Options.WithLevel(*seed, x.level)
		x.Command += " --faults " + x.level.String()
	}
	return x, nil
}

// selectedSeed returns the value of --seed, or nil.
func (f *runSource) selectedSeed(level faults.Level) (*uint64, error) {
	switch {
	case f.seed == "":
		return nil, nil
	case f.seed != runner.SeedName(runner.SlowSeed):
		n, err := parseSeed("seed", f.seed)
		return &n, err
	case f.generated || level != faults.None || f.inject != "":
		return nil, together("seed", "the slow run has no random faults or delays", "with a SCENARIO, and without --faults or --inject")
	}
	return new(uint64(runner.SlowSeed)), nil
}

// hasSeeds reports whether the command makes runs under seeds besides the one that is prepared.
func (x *source) hasSeeds() bool { return x.Seed == nil && hasSeeds(&x.plan) }

// isRunbook reports whether the scenario is judged as a runbook.
func (x *source) isRunbook() bool { return x.plan.Scenario.Origin.IsRunbook() }

// isInjected reports whether faults were added to the scenario of the described run.
func (x *source) isInjected() bool { return x.IsSeeded() && x.plan.Inject != faults.None }

// faultLevel is the level of the described run.
func (x *source) faultLevel() faults.Level {
	if x.isInjected() {
		return x.plan.Inject
	}
	return x.level
}

// report is a run of x as JSON.
func (x *source) report(r *diagnose.Diagnosis) *report.Run {
	rep := report.OfRun(r, x.name, x.design, x.Seed)
	rep.Faults, rep.Reproduce = x.faultLevel().String(), x.Command
	return rep
}

// isFile tells whether a name is that of a file, and not of a scenario of the catalogue.
func isFile(name string) bool { return strings.ContainsAny(name, "/.") }

// load returns the catalogue case or finding of that name, or reads a file when the name looks like a path. The file may be a
// recording: then its scenario with its choose lines.
func load(name string) (*format.Scenario, error) {
	s, _, err := loadWithLines(name)
	return s, err
}

// loadWithLines is like load and also returns the numbers of the choose lines.
func loadWithLines(name string) (*format.Scenario, []int, error) {
	if !isFile(name) {
		f, err := findBuiltIn(name)
		var unknown *format.InputError
		if errors.As(err, &unknown) {
			unknown.Want = append([]string{"a file, such as mine.scn or ./mine"}, unknown.Want...)
		}
		if err != nil {
			return nil, nil, err
		}
		s, err := f.Scenario()
		return s, format.ChooseLines(f.Source), err
	}
	f, err := read(name, "a scenario file, a recording, or a name from mirrorsim scenarios list", runner.ReadFile)
	if err != nil {
		return nil, nil, err
	}
	return f.Scenario, f.ChooseLines, nil
}
