package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"mirrorsim/scenarios/report/webpage"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// writeReport writes the page of --report, if one is asked for. The decision must be complete.
func (f *runFlags) writeReport(ctx context.Context, x *judgedSource, diag io.Writer) error {
	if f.reportTo == "" {
		return nil
	}
	r := x.played
	var page strings.Builder
	o := runner.Options{Protocol: x.design.Config, CrossCheck: true, Unpromised: r.Unpromised, Stop: func() bool { return ctx.Err() != nil }}
	s := runner.Baked(x.Steps, x.design, r.Result)
	if x.Seed != nil || f.replayFrom != "" { // the warnings depend on whether the schedule is the file's own
		o.Choices = choice.Replay(s.Schedule, new(int))
	} else {
		s.Schedule = x.Steps.Schedule
	}
	subject := webpage.Subject{Scenario: s, Design: x.design, Options: o, Command: x.reproduce(), Assessment: f.assessment(x)}
	err := x.recorder.Write(ctx, &page, subject, r)
	switch {
	case ctx.Err() != nil && x.advice == nil: // with advice the page repeats no run, and Ctrl-C has only skipped the search for a cause
		fmt.Fprintf(diag, "mirrorsim: interrupted; %s is not written\n", f.reportTo)
		return status(exitUnknown)
	case err != nil:
		return err
	}
	if err := replace(f.reportTo, withPageChecksum(page.String())); err != nil {
		return err
	}
	fmt.Fprintln(diag, "Wrote", f.reportTo)
	return nil
}

// assessment returns what the terminal says of all runs.
func (f *runFlags) assessment(x *judgedSource) webpage.Assessment {
	a := webpage.Assessment{
		Decision: x.decision,
		Schedule: x.schedule(),
		Printer:  x.printer,
		Advice:   x.advice,
		Sequel:   x.printer.OtherRuns(x.decision, x.Run, x.findings) + x.offers.text(),
	}
	if f.replayFrom == "" {
		a.Exemption = exemption(&x.plan)
	}
	return a
}
