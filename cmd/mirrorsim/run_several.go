package main

import (
	"context"
	"errors"
	"fmt"
	"io"
)

// scenarioCounts are the verdicts of several scenarios.
type scenarioCounts struct {
	passed, failed, inconclusive int
	notRun                       int // because of an interruption
}

// runSeveral runs scenarios one after the other, as with --quiet. Bad input in any of them ends the command before the first run.
func (f *runFlags) runSeveral(ctx context.Context, names []string, out, diag io.Writer) (err error) {
	sources := make([]*source, len(names))
	for i, name := range names {
		what := f.what
		what.name = name
		if sources[i], err = what.load(); err != nil {
			return err
		}
	}
	f.quiet = true
	counts := scenarioCounts{notRun: len(sources)}
	for i, x := range sources {
		sources[i] = nil // its runs are not kept
		if err := counts.add(f.judge(ctx, x, out, diag)); err != nil {
			return err
		}
		if !*f.json {
			fmt.Fprintln(out)
		}
		if ctx.Err() != nil {
			break
		}
	}
	if counts.notRun > 0 {
		fmt.Fprintf(diag, "mirrorsim: interrupted; %d of %d scenarios did not run\n", counts.notRun, len(names))
	}
	word, exit := counts.verdict()
	if !*f.json {
		fmt.Fprintf(out, "%s: %d of %d scenarios passed, %d failed, %d inconclusive\n",
			word, counts.passed, len(names), counts.failed, counts.inconclusive+counts.notRun)
	}
	return exitWith(exit)
}

// add counts the outcome of one scenario. It returns an error that is no verdict.
func (c *scenarioCounts) add(outcome error) error {
	switch {
	case outcome == nil:
		c.passed++
	case errors.Is(outcome, status(1)):
		c.failed++
	case errors.Is(outcome, status(exitUnknown)):
		c.inconclusive++
	default:
		return outcome
	}
	c.notRun--
	return nil
}

func (c *scenarioCounts) verdict() (word string, exit int) {
	switch {
	case c.failed > 0:
		return "failed", 1
	case c.inconclusive+c.notRun > 0:
		return "unknown", exitUnknown
	}
	return "holds", 0
}
