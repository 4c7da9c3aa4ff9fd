package generate

import (
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// hastyFailbackAlone returns a scenario with a failover and then hastyFailback, and no fault outside the fault model.
func hastyFailbackAlone(seed uint64) *format.Scenario {
	g := &generator{c: choice.NewSource(choice.Seeded(seed)), level: faults.Swarm, s: &format.Scenario{Name: "hasty-failback"}}
	d := &dense{generator: g, from: "A", to: "B", source: map[string]string{}, leader: map[string]int{}}
	d.world()
	d.then(request(format.StartTopics, "B"))
	if d.spare != "" {
		d.then(request(format.StartTopics, d.spare))
	}
	for range 3 {
		d.doAndWait(d.smallWrite("A"))
	}
	d.now += 3 * id.Second
	d.doAndWait(request(format.StopTopics, "B"))
	d.stopped = true
	d.hastyFailback()
	d.flush()
	g.s.Steps = append(g.s.Steps, format.Step{When: format.When{Kind: format.At, Time: g.now}, Do: &format.Live{ReadBack: true}})
	g.detachTransactions()
	return g.s
}

// runHastyFailback runs that scenario. inTime reports whether A had been compacted, and was stopped before it had mirrored a batch.
func runHastyFailback(t *testing.T, seed uint64, config protocol.Config) (r *runner.Result, inTime bool) {
	t.Helper()
	var compacted, mirrored, stopped bool
	options := runner.Options{Protocol: config, CrossCheck: true}.WithLevel(seed, faults.Swarm)
	observe := func(v runner.View, e *event.Event) {
		if !v.Booted() || v.Layout().Cluster[e.Node] != 0 {
			return
		}
		compacted = compacted || e.Kind == event.Compacted
		mirrored = mirrored || e.Kind == event.Appended && typed.AsAppended(e).Origin == event.FromMirror
		stopped = stopped || e.Kind == event.StateEntered && typed.AsStateEntered(e).State == record.Stopping
	}
	r, err := runner.Run(hastyFailbackAlone(seed), options.With(runner.Hooks{OnEvent: observe}))
	if err != nil {
		t.Fatal(err)
	}
	return r, compacted && stopped && !mirrored
}

// hardened violates nothing, and has nothing excused, in failbacks of compacted topics that are promoted during their alignment. Some
// of the same failbacks lose records if the gaps are refilled by truncating.
func TestPromotionDuringAlignment(t *testing.T) {
	testenv.Long(t)
	const failbacks = 60
	hardened, err := protocol.Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	truncating := hardened
	truncating.Divergence, truncating.AlignmentTruncation = protocol.DivergenceRecovers, protocol.TruncatesToLME
	losses := 0
	for seed, n := uint64(0), 0; n < failbacks; seed++ {
		if seed > 10*uint64(failbacks) {
			t.Fatalf("only %d of %d scenarios promote a compacted topic during its alignment", n, seed)
		}
		r, inTime := runHastyFailback(t, seed, hardened)
		for _, v := range r.Verdicts {
			if v.Status == property.Violated || v.Status == property.NotPromised {
				t.Errorf("seed %d: %s is %s: %s", seed, v.Property, v.Status, v.Violations[0].Sentence)
			}
		}
		if !inTime {
			continue
		}
		n++
		twin, _ := runHastyFailback(t, seed, truncating)
		if slices.Contains(twin.ViolatedProperties(), "promotion-keeps") {
			losses++
		}
	}
	t.Logf("with alignment-truncation=lme and divergence=truncate-or-recover, %d of %d failbacks lose records", losses, failbacks)
	if losses == 0 {
		t.Error("none of them does, so these failbacks test nothing")
	}
}
