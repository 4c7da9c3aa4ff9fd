package sweep

import (
	"context"
	"fmt"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// SweepCanary is a mistake that a sweep makes on purpose, to show that it would have found one: ordinary seeds of the sweep are
// run again with one option changed, until one violates a property that it does not violate otherwise.
type SweepCanary struct {
	Change    string        `json:"change"`              // NAME=TOKEN
	Seed      *uint64       `json:"seed,omitempty"`      // where it was found; none if it was not
	Property  string        `json:"property,omitempty"`  // that it violates there
	Sentence  string        `json:"sentence,omitempty"`  // what contradicts the property
	Harm      property.Harm `json:"harm,omitempty"`      // what it does to users
	Reproduce string        `json:"reproduce,omitempty"` // the command
	Tried     int           `json:"tried"`               // seeds
}

// canaries are the changes, the first that is one of a design being taken. Each violates a property in one run of seven or more.
var canaries = []runner.Set{{Name: "producer-ids", Token: "keep"}, {Name: "divergence", Token: "ignore"}}

// canariesOutsideLeader take their place under another leader, which would ignore them. The first is a mistake of the
// coordinator, and shows in one run of three or more.
var canariesOutsideLeader = []runner.Set{{Name: "loading-answer", Token: "from-memory"}, {Name: "offset-clamp", Token: "none"}}

// canarySeeds is how many seeds are tried at most: with one in seven that fails, one sweep in 20,000 misses.
const canarySeeds = 64

// needsCanary reports whether this process runs the canary. The first shard runs it for the whole sweep.
func (o *SweepOptions) needsCanary() bool {
	return o.Level != faults.None && o.Shard.Index == 0 && (o.Count >= standardRuns || o.unbounded())
}

// canary runs the sweep's first seeds with a planted bug until one catches it. It returns nil if ctx is done first.
func (o *SweepOptions) canary(ctx context.Context) (*SweepCanary, error) {
	c := &SweepCanary{}
	for seed := o.Start; seed < o.Start+canarySeeds; seed++ {
		wrong, change, err := mistaken(o.designOf(seed))
		if err != nil {
			return nil, err
		}
		c.Change = change
		c.Tried++
		planted, err := o.runUnder(ctx, seed, wrong)
		if err != nil || planted.Stopped {
			return nil, err
		}
		if !planted.Violated() {
			continue
		}
		baseline, err := o.runUnder(ctx, seed, o.designOf(seed))
		if err != nil || baseline.Stopped {
			return nil, err
		}
		if planted.Breach != nil || baseline.Breach != nil { // a run that the leader cut short says nothing about the planted bug
			continue
		}
		for _, v := range planted.Verdicts {
			if v.Status == property.Violated && !slices.Contains(baseline.ViolatedProperties(), v.Property) {
				c.Seed, c.Property, c.Reproduce = &seed, v.Property, ReproduceSeed(wrong, seed, o.Level)
				if unnamedLeader(wrong) {
					c.Reproduce = ""
				}
				c.Sentence, c.Harm = v.Violations[0].Sentence, v.Violations[0].Harm
				return c, nil
			}
		}
	}
	return c, nil
}

func (o *SweepOptions) runUnder(ctx context.Context, seed uint64, d *runner.Design) (*runner.Result, error) {
	run := runner.Options{Protocol: d.Config, Stop: func() bool { return ctx.Err() != nil }}.WithLevel(seed, o.Level)
	r, err := runner.Run(generate.Generate(seed, o.Level), run)
	if err != nil {
		return nil, fmt.Errorf("seed %d with %s: %w", seed, d.Flags(), err)
	}
	return r, nil
}

// mistaken is the design with one option changed, and the change.
func mistaken(d *runner.Design) (wrong *runner.Design, change string, err error) {
	canaries := canaries
	if d.Config.Leader != nil {
		canaries = canariesOutsideLeader
	}
	x := canaries[0] // if d has every planted bug already, nothing changes and the canary is missed
	if i := slices.IndexFunc(canaries, func(x runner.Set) bool { return d.Config.Get(x.Name) != x.Token }); i >= 0 {
		x = canaries[i]
	}
	wrong = &runner.Design{Config: d.Config, Revision: d.Revision, Sets: slices.Clone(d.Sets)}
	return wrong, x.Name + "=" + x.Token, wrong.Set(x.Name, x.Token)
}

// caught says that the sweep can fail.
func (c *SweepCanary) caught(verbose bool) string {
	if verbose {
		return fmt.Sprintf("Canary: seed %d caught the planted bug %s.\n", *c.Seed, c.Change)
	}
	return "Self-test passed: the checks caught a bug that was planted in a separate run.\n"
}

// missed says why a sweep without its canary proves nothing.
func (c *SweepCanary) missed() string {
	return fmt.Sprintf("the canary was not found: %s is a planted bug, but the first %s did not catch it",
		c.Change, spell.Several(c.Tried, "seed", "seeds"))
}
