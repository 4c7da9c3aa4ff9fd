package mirrortest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// Time limits for minimizing. go test kills a fuzzing worker that spends 10 seconds on one input.
const (
	shrinkTime     = time.Minute
	fuzzShrinkTime = 2 * time.Second
)

// failure is the report of a failed trial. All work happens in String: rapid fails a property hundreds of times while it
// shrinks, but formats only the log of the last failure.
type failure struct {
	*trial
	result  *runner.Result
	problem runner.Problem
	test    string
	isNew   bool // AllowKnown has found it to be no known finding
	view    report.View
}

// String minimizes the scenario, saves it and returns the report.
func (f *failure) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%v\n\nReproduce:\n  %s\n", f.problem, goTestCommand(f.test))
	needsGo := f.needsGo()
	if f.command != "" && !needsGo {
		fmt.Fprintf(&b, "  %s\n", f.command)
	}
	s, heading := f.minimize()
	if path, err := save(s); err != nil {
		fmt.Fprintf(&b, "The scenario could not be saved: %v\n", err)
	} else if needsGo {
		fmt.Fprintf(&b, "The scenario below is saved as %s. Pass it to RunFile with this test's leader, rules and invariants.\n", path)
	} else {
		fmt.Fprintf(&b, "  mirrorsim run %s\n", runner.Quoted(path))
	}
	fmt.Fprintf(&b, "\n%s:\n\n%s", heading, s)
	if needsGo || f.view.Trace || f.view.At != "" {
		text, err := f.inspect(s)
		if err != nil {
			text = fmt.Sprintln("The view could not be shown:", err)
		}
		b.WriteString(text)
	}
	return b.String()
}

// inspect runs the minimized scenario again, and returns the view and the summary of that run.
func (f *failure) inspect(s *format.Scenario) (string, error) {
	var summary report.Summary
	o := runner.Options{Protocol: f.design.Config, Invariants: f.options.Invariants, CrossCheck: true}
	summary.Attach(&o)
	inspection, err := f.view.Attach(&o)
	if err != nil {
		return "", err
	}
	r, err := runner.Run(s, o)
	if err == nil {
		err = inspection.Finish(r)
	}
	if err != nil {
		return "", err
	}
	return "\nThe rest of this report is about that scenario.\n" + inspection.Text() + "\n" + summary.Text(r), nil
}

// needsGo reports whether the failure depends on Go code that the mirrorsim command cannot load.
func (f *failure) needsGo() bool {
	if parsed, _ := runner.Reread(f.scenario); parsed == nil {
		return true // it has a custom condition or expectation
	}
	return f.design.Config.Rules != nil || f.design.Config.Leader != nil ||
		slices.ContainsFunc(f.options.Invariants, func(x runner.Invariant) bool { return x.Name == f.problem.Property })
}

// minimize returns a self-contained scenario that fails in the same way, and a heading for it.
func (f *failure) minimize() (s *format.Scenario, heading string) {
	limit := shrinkTime
	if fuzzing() {
		limit = fuzzShrinkTime
	}
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	options := shrink.ShrinkOptions{
		Design: f.design, Choices: f.options.Choices, Net: f.options.Net, Invariants: f.options.Invariants,
		Property: f.problem.Property, Group: f.problem.Group,
		ScheduleOnly: f.problem.Property == runner.Expectation, // an expectation means nothing without its steps
	}
	if f.isNew {
		options.Keep = explain.StillNew(ctx, f.design, f.options.Invariants)
	}
	small, err := shrink.Shrink(ctx, f.scenario, options)
	switch {
	case err != nil:
		return runner.Baked(f.scenario, f.design, f.result), fmt.Sprintf("Scenario (not minimized: %v)", err)
	case small.StoppedEarly:
		return small.Scenario, "Partly minimized scenario"
	}
	return small.Scenario, "Minimized scenario"
}

// save writes s to a temporary file that outlives the test.
func save(s *format.Scenario) (path string, err error) {
	file, err := os.CreateTemp("", "mirrortest-*.scn")
	if err != nil {
		return "", err
	}
	_, err = file.WriteString(s.String())
	if err = errors.Join(err, file.Close()); err != nil {
		return "", errors.Join(err, os.Remove(file.Name()))
	}
	return file.Name(), nil
}

// packageDir is the directory of the package under test, read before a test can change it.
var packageDir, _ = os.Getwd()

// goTestCommand returns the command that runs exactly the named test, from any directory.
func goTestCommand(test string) string {
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
	return fmt.Sprintf("go test -C %s -run %s", runner.Quoted(packageDir), runner.Quoted(pattern))
}
