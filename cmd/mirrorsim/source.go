package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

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
	seed      string // empty: the calm schedule
	level     string
	inject    string // the level of the faults to add to the scenario; empty: none
	reported  string // the simulation version that the seed comes from; empty: not given
}

// What a fault level means to a command that runs a scenario of its own, and to one that runs generated scenarios too.
const (
	faultsNamed     = "\n(adds no faults to a scenario; it only sets the rate of message delay and loss)"
	faultsGenerated = "\n(with a SCENARIO, it only sets the rate of message delay and loss; see --inject)"
)

// add adds the flags; faults is what the fault level means to the command.
func (f *runSource) add(c *cobra.Command, faults string) {
	f.design.add(c, ofScenario)
	c.Flags().StringVar(&f.seed, "seed", "", "random `SEED`, 0 to 2^53-1 (default: messages arrive in order and on time)")
	addFaults(c, &f.level, faults)
	addInject(c, &f.inject, "--seed")
	c.Flags().StringVar(&f.reported, "simulation", "", "the simulation `VERSION` that the seed comes from; a different one is reported")
	c.PreRun = func(c *cobra.Command, args []string) {
		if level, _ := generate.ParseLevel(f.level); level != generate.NoFaults && len(args) > 0 && f.seed != "" && f.inject == "" {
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

// source is a run that can be made.
type source struct {
	scenario *format.Scenario
	name     string
	design   *runner.Design
	options  runner.Options
	seed     *uint64 // nil: the calm schedule
	level    generate.Level
	made     bool   // the scenario is generated, with the faults of the level
	injected bool   // faults of the level were added to a written scenario
	command  string // that repeats it
	chosenAt []int  // the lines of the scenario's file that have its schedule
	summary  report.Summary
	known    *knownRun // nil without --allow-known
}

// load finds the scenario and makes the options of the run.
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
	if f.seed != "" {
		n, err := parseSeed("seed", f.seed)
		if err != nil {
			return nil, err
		}
		x.seed = &n
	}
	switch {
	case f.inject != "" && (f.generated || x.level != generate.NoFaults):
		return nil, together("inject", "adds faults to a written scenario, at its own level", "with a SCENARIO and without --faults")
	case f.reported != "" && !simulationVersion.MatchString(f.reported):
		return nil, wrongValue("simulation", f.reported, "not a simulation version", "a version as mirrorsim --version prints it")
	case f.reported != "" && x.seed == nil:
		return nil, together("simulation", "says where a seed comes from", "with --seed N")
	case f.inject != "" && x.seed == nil:
		return nil, together("inject", "random faults need a seed", "with --seed N")
	case f.generated && x.seed == nil:
		return nil, wrongValue("faults", f.level, "generating a scenario needs a seed", "with --seed N", "with a SCENARIO")
	case f.generated:
		x.scenario = generate.Generate(*x.seed, x.level)
		x.name = x.scenario.Name
	case x.level != generate.NoFaults && x.seed == nil:
		return nil, wrongValue("faults", f.level, "adds no faults to a written scenario, and its random delays need a seed",
			"--inject "+f.level+" --seed N, for faults", "with --seed N, for delays and lost messages", "none")
	default:
		if x.scenario, x.chosenAt, err = loadWithLines(f.name); err != nil {
			return nil, err
		}
		if !isFile(f.name) && !strings.HasPrefix(f.name, corpusPrefix) {
			x.name = x.scenario.Name // as the catalogue writes it
		}
	}
	if x.design, err = f.design.choose(x.scenario); err != nil {
		return nil, err
	}
	if err := runner.Runnable(x.scenario, x.design.Config); err != nil {
		return nil, err
	}
	x.options = runner.Options{Protocol: x.design.Config, CrossCheck: true}
	x.command = runner.Reproduce(x.name, x.design, x.seed)
	switch {
	case f.generated:
		x.options = x.options.WithLevel(*x.seed, x.level)
		x.command = sweep.ReproduceSeed(x.design, *x.seed, x.level)
	case f.inject != "":
		return x, x.inject(injected)
	case x.level != generate.NoFaults:
		x.options = x.options.WithLevel(*x.seed, x.level)
		x.command += " --faults " + x.level.String()
	case x.seed != nil:
		x.options = x.options.WithSeed(*x.seed)
	}
	return x, nil
}

// report is a run of x as JSON.
func (x *source) report(r *runner.Result) *runner.Report {
	rep := r.Report(x.name, x.design, x.seed)
	rep.Faults, rep.Reproduce = x.level.String(), x.command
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
