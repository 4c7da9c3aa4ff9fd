package sweep

import (
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

// A standard sweep finds its canary, says where, and its command repeats it.
func TestCanary(t *testing.T) {
	testenv.Long(t)
	o := SweepOptions{Count: standardRuns, Level: faults.Light, Designs: []*runner.Design{hardenedOf(t)}}
	c, err := o.canary(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if c == nil || c.Seed == nil {
		t.Fatalf("%+v", c)
	}
	if c.Change != "producer-ids=keep" || c.Sentence == "" || !strings.Contains(c.Reproduce, "--protocol hardened --set producer-ids=keep ") {
		t.Errorf("%+v", c)
	}
	if c.Tried != int(*c.Seed)+1 {
		t.Errorf("found by seed %d, tried %d", *c.Seed, c.Tried)
	}
	// A property that the seed violates anyway is no sign of it.
	o.Designs = []*runner.Design{designOf(t, "producer-ids=keep", "divergence=ignore")}
	if c, err = o.canary(t.Context()); err != nil || c.Seed != nil {
		t.Errorf("%+v, %v", c, err)
	}
}

// A sweep that does not find its canary proves nothing.
func TestMissedCanary(t *testing.T) {
	r := newSweepReport(&SweepOptions{Count: 1, Level: faults.Light, Designs: []*runner.Design{designOf(t)}})
	r.Canary = &SweepCanary{Change: "producer-ids=keep", Tried: canarySeeds}
	r.finish(false)
	if r.Verdict != "unknown" || r.ExitStatus() != 4 || !strings.Contains(strings.Join(r.Short, "; "), "the canary was not found: producer-ids=keep") {
		t.Errorf("%s, exit status %d, %q", r.Verdict, r.ExitStatus(), r.Short)
	}
}

// The canary changes what the design does not have already; a short sweep has none.
func TestCanaryChanges(t *testing.T) {
	_, change, err := mistaken(designOf(t, "producer-ids=keep"))
	if err != nil || change != "divergence=ignore" {
		t.Errorf("%s, %v", change, err)
	}
	if r := sweepOf(t, SweepOptions{Count: 1, Level: faults.Light}); r.Canary != nil {
		t.Errorf("%+v", r.Canary)
	}
}
