package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/wording"
)

// LeaderTally sums up what [Classify] has accepted from a leader under test, so that a pass can say what it rests on.
type LeaderTally struct {
	// Runs counts the runs whose failures were all put down to the design, and Properties those of them that violate each property.
	Runs       int            `json:"runs"`
	Properties map[string]int `json:"properties,omitempty"`
	// Nonconforming counts the runs, failed or not, in which the leader broke a rule.
	Nonconforming int `json:"nonconforming"`
	// Example is the [runner.Result.Nonconformance] of one of those, and Reproduce is that run's command or name.
	Example   string `json:"example,omitempty"`
	Reproduce string `json:"reproduce,omitempty"`
}

// Add counts the run r. v is its verdict, or nil if it did not fail. reproduce is its command or name.
func (t *LeaderTally) Add(r *runner.Result, v *Verdict, reproduce string) {
	var one LeaderTally
	if v != nil && v.New == nil {
		one.Runs, one.Properties = 1, map[string]int{}
		for _, p := range r.Problems() {
			one.Properties[p.Property] = 1 // unmet lines count once, as runner.Expectation
		}
	}
	if r.Nonconformance != "" {
		one.Nonconforming, one.Example, one.Reproduce = 1, r.Nonconformance, reproduce
	}
	t.Merge(one)
}

// Merge adds the counts of other runs. The result does not depend on their order: of a sweep's seeds, the lowest is the example.
func (t *LeaderTally) Merge(o LeaderTally) {
	t.Runs += o.Runs
	for id, runs := range o.Properties {
		if t.Properties == nil {
			t.Properties = map[string]int{}
		}
		t.Properties[id] += runs
	}
	earlier := cmp.Or(cmp.Compare(len(o.Reproduce), len(t.Reproduce)), cmp.Compare(o.Reproduce, t.Reproduce)) < 0
	if o.Nonconforming > 0 && (t.Nonconforming == 0 || earlier) {
		t.Example, t.Reproduce = o.Example, o.Reproduce
	}
	t.Nonconforming += o.Nonconforming
}

// Text returns the tally as lines for a terminal.
func (t *LeaderTally) Text() string {
	var b strings.Builder
	violations, list := 0, []string{}
	mostFirst := func(a, b string) int { return cmp.Or(t.Properties[b]-t.Properties[a], cmp.Compare(a, b)) }
	for _, id := range slices.SortedFunc(maps.Keys(t.Properties), mostFirst) {
		violations += t.Properties[id]
		list = append(list, fmt.Sprintf("%s (%d)", id, t.Properties[id]))
	}
	fmt.Fprintf(&b, "Put down to the design: %s in %s.\n",
		spell.Several(violations, "violation", "violations"), spell.Several(t.Runs, "run", "runs"))
	if len(list) > 0 {
		wording.WriteFolded(&b, "A pass says little about: ", strings.Join(list, ", "))
	}
	if t.Nonconforming == 0 {
		b.WriteString("The leader followed the KIP's text, as we read it and with the options that it has declared.\n")
		return b.String()
	}
	fmt.Fprintf(&b, "The leader broke a rule in %s.\n", spell.Several(t.Nonconforming, "run", "runs"))
	wording.WriteFolded(&b, "  Example:   ", t.Example)
	fmt.Fprintf(&b, "  Reproduce: %s\n", t.Reproduce)
	return b.String()
}
