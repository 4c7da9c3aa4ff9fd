package sweep

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/storedseed"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// idle is a leader that does nothing.
type idle struct{}

func (idle) Step(leader.Input) leader.Output { return leader.Output{} }
func (idle) Clone() leader.Machine           { return idle{} }

// readOnly is a leader that never accepts a write.
type readOnly struct{ leader.Machine }

func (m readOnly) Clone() leader.Machine { return readOnly{m.Machine.Clone()} }

func (m readOnly) Step(in leader.Input) leader.Output {
	out := m.Machine.Step(in)
	out.Access.Produce = false
	return out
}

func ledBy(t *testing.T, name string, machine func(kip1279.Revision) leader.Machine, sets ...string) []*runner.Design {
	t.Helper()
	d, err := runner.ChooseWithLeader(nil, "", sets, &protocol.Leader{Name: name, New: machine})
	if err != nil {
		t.Fatal(err)
	}
	return []*runner.Design{d}
}

func mustSweep(t *testing.T, o SweepOptions) *SweepReport {
	t.Helper()
	r, err := Sweep(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// make soak ARGS=--leader=reference is the wide search.
func TestTheReferenceLeaderPassesASwarmSweep(t *testing.T) {
	testenv.Long(t)
	o := SweepOptions{Count: 50, Level: faults.Swarm, Designs: ledBy(t, "reference", leader.NewReference)}
	r := mustSweep(t, o)
	if r.Holds+r.Violated != o.Count {
		t.Error(r.Text(false))
	}
	for _, f := range r.Failures { // each must be a limit of hardened, which the built-in leader meets too
		for _, seed := range f.Seeds {
			if !meetsLimitInSeed(t, seed, f.Property) && !meetsLimitInMinimizedSeed(t, seed, o.Designs) {
				t.Errorf("seed %d is no known limit:\n%s", seed, r.Text(false))
			}
		}
	}
}

// A large sweep is inconclusive unless it reaches each required failpoint and fault often enough, so a hosted leader must reach them too.
func TestSomeSeedTakesTheReferenceLeaderToEachRequiredPlace(t *testing.T) {
	testenv.Long(t)
	designs := ledBy(t, "reference", leader.NewReference)
	sweeps := map[uint64]*SweepReport{} // of one seed each
	hits := func(seed uint64, table, name string) bool {
		if sweeps[seed] == nil {
			sweeps[seed] = mustSweep(t, SweepOptions{Start: seed, Count: 1, Level: faults.Swarm, Designs: designs})
		}
		return slices.ContainsFunc(reachOf(t, sweeps[seed], table).Hits, func(h ReachCount) bool { return h.Name == name && h.Count > 0 })
	}
	const rarest = 3 * mustHitRuns / mustHit // three times the mean distance between hits at the required rate
	empty := newReached()
	for _, table := range empty.report(designs, true) {
		for _, place := range table.Hits {
			if place.Want == 0 {
				continue
			}
			t.Run(table.ID+"/"+place.Name, func(t *testing.T) {
				storedseed.Require(t, rarest, func(seed uint64) bool { return hits(seed, table.ID, place.Name) })
			})
		}
	}
}

// meetsLimitInSeed reports whether the built-in leader violates the property in a swarm seed, by a known limit.
func meetsLimitInSeed(t *testing.T, seed uint64, property string) bool {
	t.Helper()
	builtIn := SweepOptions{Start: seed, Count: 1, Level: faults.Swarm, Designs: []*runner.Design{hardenedOf(t)}}
	same := slices.ContainsFunc(mustSweep(t, builtIn).Failures, func(x *SweepFailure) bool { return x.Property == property })
	builtIn.AllowKnown = true
	return same && mustSweep(t, builtIn).Known == 1
}

// meetsLimitInMinimizedSeed minimizes another leader's failure, and reports whether the built-in leader has it under some schedule, by a
// known limit. Two correct leaders can differ by a round trip, which decides a race.
func meetsLimitInMinimizedSeed(t *testing.T, seed uint64, other []*runner.Design) bool {
	t.Helper()
	failure := mustSweep(t, SweepOptions{Start: seed, Count: 1, Level: faults.Swarm, Designs: other, Shrink: 600}).Failures[0]
	s, err := testcase.Parse("minimized.scn", []byte(failure.Shrunk))
	if err != nil {
		t.Fatal(err)
	}
	s.Leader = ""
	// The scenario's own schedule comes first: it may choose a lasting outage, which no seed draws without faults.
	schedules := []runner.Options{{Protocol: hardenedOf(t).Config}}
	for seed := range uint64(100) {
		schedules = append(schedules, schedules[0].WithLevel(seed, faults.None))
	}
	for _, o := range schedules {
		r, err := runner.Run(s, o)
		if err != nil {
			t.Fatal(err)
		}
		if _, fails := r.Find(failure.Property, failure.Group); fails {
			verdict, err := explain.Classify(t.Context(), s, hardenedOf(t), o, r)
			return err == nil && verdict.New == nil
		}
	}
	return false
}

// silent is a leader that never answers.
type silent struct{}

func (silent) Clone() leader.Machine { return silent{} }

func (silent) Step(leader.Input) leader.Output {
	panic(assert.Breach{Text: "the leader did not answer", Hang: true})
}

func TestASweepNamesTheRunThatHung(t *testing.T) {
	hang := func(kip1279.Revision) leader.Machine { return silent{} }
	r := mustSweep(t, SweepOptions{Start: 7, Count: 3, Designs: ledBy(t, "mine", hang)})
	want := "Seed 7 is inconclusive: the leader did not answer\n  Reproduce: mirrorsim run --seed 7 "
	if text := r.Text(false); r.ExitStatus() != 4 || !strings.Contains(text, want) {
		t.Errorf("exit status %d, want 4 and %q in\n%s", r.ExitStatus(), want, text)
	}
}

func TestTheCanaryOfALeaderIsOutsideIt(t *testing.T) {
	testenv.Long(t)
	for _, x := range canariesOutsideLeader {
		ledBy(t, "reference", leader.NewReference, x.Name+"="+x.Token) // fails for a leader-side option
	}
	for _, level := range []faults.Level{faults.Light, faults.Swarm} {
		o := SweepOptions{Level: level, Designs: ledBy(t, "my leader", leader.NewReference)}
		c, err := o.canary(t.Context())
		if err != nil || c.Seed == nil || !strings.Contains(c.Reproduce, " --leader 'my leader' ") {
			t.Errorf("faults %v: canary %+v, error %v", level, c, err)
		}
	}
}

func TestALeaderChoosesItsOwnEdges(t *testing.T) {
	empty := newReached()
	for _, table := range empty.report(ledBy(t, "reference", leader.NewReference), true) {
		gaps := table.short(mustHitRuns)
		if table.ID == "transition" && len(gaps) > 0 || table.ID == "point" && len(gaps) == 0 {
			t.Errorf("%s requires %v", table.ID, gaps)
		}
	}
}

func TestAUselessLeaderDoesNotPass(t *testing.T) {
	testenv.Long(t)
	for name, machine := range map[string]func(kip1279.Revision) leader.Machine{
		"idle":      func(kip1279.Revision) leader.Machine { return idle{} },
		"read-only": func(rules kip1279.Revision) leader.Machine { return readOnly{leader.NewReference(rules)} },
	} {
		for _, level := range []faults.Level{faults.None, faults.Swarm} {
			if r := mustSweep(t, SweepOptions{Count: 2, Level: level, Designs: ledBy(t, name, machine)}); r.Violated == 0 {
				t.Errorf("%s passes:\n%s", name, r.Text(false))
			}
		}
	}
}

func TestNoFailureOfALeaderIsAKnownFinding(t *testing.T) {
	testenv.Long(t)
	designs := ledBy(t, "", leader.NewReference, "loading-answer=from-memory")
	r := mustSweep(t, SweepOptions{Count: 4, Level: faults.Swarm, Designs: designs, AllowKnown: true})
	if r.Known > 0 || r.Violated == 0 {
		t.Fatal(r.Text(false))
	}
	if got := r.Failures[0].Reproduce; got != "" {
		t.Errorf("%q cannot name a leader in Go", got)
	}
}

func TestResultsOfDifferentLeadersAreNotSummed(t *testing.T) {
	dir := t.TempDir()
	var shards []string
	for i, name := range []string{"one", "two"} {
		o := SweepOptions{Count: 2, Shard: Shard{i, 2}, Designs: ledBy(t, name, leader.NewReference)}
		data, err := json.Marshal(mustSweep(t, o))
		if err == nil {
			shards = append(shards, filepath.Join(dir, name))
			err = os.WriteFile(shards[i], data, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
		_, err = Soak(t.Context(), SweepOptions{Count: 1, Designs: o.Designs}, filepath.Join(dir, "resume"))
		if (err != nil) != (i > 0) || err != nil && !strings.Contains(err.Error(), "--leader one") {
			t.Errorf("resuming with leader %s: %v", name, err)
		}
	}
	if _, err := Merge(shards...); err == nil || !strings.Contains(err.Error(), "--leader two") {
		t.Errorf("Merge: %v", err)
	}
}
