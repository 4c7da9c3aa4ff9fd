package assess

import (
	"cmp"
	"context"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/remedy"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// withoutResult returns what it takes to repeat the schedule of x.
func (x *Run) withoutResult() Run {
	return Run{Run: &verdict.Run{Seed: x.Seed, Options: x.Options}, Policy: x.Policy}
}

// try parses an edited runbook, and judges it on the schedules of some runs. Every edit that a report offers has come this way.
func (p *Plan) try(ctx context.Context, draft remedy.Draft, schedules []Run) (d *Decision, err error) {
	edited := *p
	if edited.Scenario, err = draft.Parse(); err != nil {
		return nil, err
	}
	if edited.Design, err = p.Design.With(addedSets(p.Scenario, edited.Scenario)); err != nil {
		return nil, err
	}
	d = edited.Judge()
	for i, schedule := range schedules {
		prepared, err := edited.Plan.Prepare(schedule.Seed)
		if err != nil {
			return nil, err
		}
		x := &Run{Run: prepared, Policy: schedule.Policy}
		x.Options = schedule.Options // they may replay a recording
		x.Options.Protocol = edited.Design.Config
		place := runner.Progress{Seed: x.Seed, Run: i + 1, Runs: len(schedules)}
		if err := cmp.Or(edited.make(ctx, x, edited.Followed(ctx, x.Options, place)), ctx.Err()); err != nil {
			return nil, err
		}
		d.Add(x)
		d.tried = append(d.tried, x)
	}
	return d, nil
}

// addedSets returns the set lines that only the edited scenario has. A draft adds them after the others.
func addedSets(original, edited *format.Scenario) []format.Set {
	return edited.Sets[len(original.Sets):]
}
