package main

import (
	"context"
	"fmt"
	"io"
	"strings"

	"mirrorsim/cmd/internal/pins"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

// knownRun is what --allow-known adds to the JSON of a run. The keys mean the same as those of verify.
type knownRun struct {
	AllowKnown  bool              `json:"allow_known"`
	Known       int               `json:"known"`              // 1 if the run failed only by published findings
	Unconfirmed int               `json:"unconfirmed"`        // 1 if it needs the fix of one without showing its mechanism
	Findings    []explain.Finding `json:"findings,omitempty"` // of the run
	New         string            `json:"new,omitempty"`      // why its failure is not known

	verdict string // as verify would give it
	code    int
	text    string // the findings, the new failure and the last line

	judged *explain.Verdict // nil if the run has passed
}

// judgeKnown judges a run as verify --allow-known does, and in the same words.
func (f *runFlags) judgeKnown(ctx context.Context, x *source, r *runner.Result) (*knownRun, error) {
	text := new(strings.Builder)
	rep := verified{AllowKnown: true, Strict: f.strict, Leader: f.what.design.leaderName}
	if rep.Leader != "" {
		rep.LeaderTally = &explain.LeaderTally{}
	}
	check := runner.Check{Scenario: x.name, Seed: x.seed, Command: x.command, Result: r}
	k := &knownRun{AllowKnown: true}
	var known *explain.Verdict
	var failure *verifyFailed
	if r.Violated() {
		var err error
		if known, err = pins.Judge(ctx, x.scenario, x.design, x.options, check); err != nil {
			return nil, err
		}
		if k.judged = known; known.New != nil {
			failure = &verifyFailed{violates: known.New.Property != runner.Expectation}
			k.New = known.Why
		}
	}
	var caveats verifyCaveats
	rep.add(text, &caveats, check, failure, known)
	switch {
	case failure == nil:
	case failure.violates || !x.isRunbook():
		fmt.Fprintf(text, "NEW %v\n  %s\n", known.New, known.Why)
	default: // the report has told the rest
		fmt.Fprintln(text, "NEW: a false expectation or an unfinished step is never accepted as known")
	}
	if r.Unpromised {
		rep.Undecided = 1
	}
	k.code = rep.decide(len(caveats.Warnings))
	fmt.Fprintln(text, rep.lastLine(1, len(caveats.Warnings)))
	k.verdict, k.Known, k.Unconfirmed, k.Findings = rep.Verdict, rep.Known, rep.Unconfirmed, rep.Findings
	k.text = text.String()
	return k, nil
}

// stoppedJudging tells of a failed run whose findings were still being looked for at the interruption. It may yet have passed.
func (f *runFlags) stoppedJudging(x *source, r *runner.Result, out, diag io.Writer) error {
	if *f.json {
		stopped := *r
		stopped.Stopped = true
		printJSON(out, x.report(&stopped))
	}
	fmt.Fprintln(diag, "mirrorsim: interrupted while looking for the known findings of a failed run; there is no verdict")
	return status(exitUnknown)
}
