package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

const (
	screenLines      = 50 // the most that run and check print without --verbose
	descriptionLines = 8
)

// head prints what is about to run and attaches the trace or the summary to it.
func (f *runFlags) head(out io.Writer, x *source) {
	if *f.json {
		return
	}
	text := x.heading()
	if x.design.Override != "" {
		text += "The command line overrides the file: " + x.design.Override + "\n"
	}
	if description := strings.TrimSpace(x.scenario.Story); description != "" && !f.quiet {
		lines := strings.Split(description, "\n")
		if len(lines) > descriptionLines && !f.verbose {
			lines = append(lines[:descriptionLines-1], "...")
		}
		text += "\n" + strings.Join(lines, "\n") + "\n"
	}
	fmt.Fprint(out, text)
	x.summary = report.Summary{Quiet: f.quiet, Verbose: f.verbose, MaxLines: screenLines - strings.Count(text, "\n")}
	if f.verbose && !f.quiet {
		x.options.Story = runner.NewStory(out)
	} else {
		x.options.Story = x.summary.Narrator()
	}
}

// heading is a line that names the scenario, the protocol and the schedule.
func (x *source) heading() string {
	text := fmt.Sprintf("%s: %s, %s\n", x.name, x.design.Flags(), x.schedule())
	if title := x.scenario.Title.Text; title != "" {
		text += title + "\n"
	}
	return text
}

// schedule describes the schedule of the run and what the fault level does to it.
func (x *source) schedule() string {
	switch n := len(x.scenario.Schedule); {
	case x.made:
		return fmt.Sprintf("seed %d, faults %v", *x.seed, x.level)
	case x.level != generate.NoFaults:
		return fmt.Sprintf("seed %d, delays and losses as under faults %v", *x.seed, x.level)
	case x.seed != nil:
		return fmt.Sprintf("seed %d", *x.seed)
	case n > 0:
		return checkers.Several(n, "schedule perturbation", "schedule perturbations")
	}
	return "default schedule"
}

// printResult prints the preface, the summary of the run, and the commands to try next.
func (f *runFlags) printResult(out io.Writer, x *source, r *runner.Result, preface string, pictures []string) {
	if !f.quiet {
		preface += "\n"
	}
	var next string
	if r.Violated() {
		next = "Reproduce: " + x.command + "\n"
	} else if revision := x.failingRevision(); revision != "" && f.what.design.revision == "" && f.replayFrom == "" && !f.quiet {
		next = "To see it fail: " + runner.Reproduce(x.name, &runner.Design{Revision: revision}, nil) + "\n"
	}
	if !f.quiet && !f.verbose && f.reportTo == "" {
		next += "Add --report run.html for an interactive timeline, or --verbose for every event and property.\n"
	}
	x.summary.Pictures = pictures
	x.summary.MaxLines -= strings.Count(preface+next, "\n")
	fmt.Fprint(out, preface, x.summary.Text(r), next)
}

// failingRevision returns the last unmodified revision under which the scenario says that it fails, or "".
func (x *source) failingRevision() string {
	for _, w := range slices.Backward(x.scenario.Wrong) {
		if w.Revision != "" && len(w.Sets) == 0 {
			return w.Revision
		}
	}
	return ""
}

// warnUnusedChoices warns about the choose lines that had no effect on the run.
func (x *source) warnUnusedChoices(diag io.Writer, r *runner.Result) {
	applied := map[choice.Deviation]bool{}
	why := "--seed replaces the file's schedule"
	if x.seed == nil {
		why = "the run did not offer that choice"
		for _, d := range r.Deviations {
			applied[d] = true
		}
	}
	const shown = 10
	unused := 0
	for i, line := range format.ChooseLines(x.text) {
		if d := x.scenario.Schedule[i]; !applied[d] {
			if unused++; unused <= shown {
				fmt.Fprintf(diag, "%s:%d: warning: \"choose %v\" never applied: %s\n", x.name, line, d, why)
			}
		}
	}
	if unused > shown {
		fmt.Fprintf(diag, "%s: warning: %d choose lines in all never applied\n", x.name, unused)
	}
}
