package runner_test

import (
	"fmt"
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// briefOutage has a mirror fail while its source is away for 20 s, and go on afterwards.
const briefOutage = `scenario x
cluster A brokers=1
cluster B brokers=3
topic t on A partitions=1 replicas=1
topic t on B partitions=1 replicas=3 id-of=A
client p producer on A
mirror m from A to B
start t in m
until state B/t-0=MIRRORING
fault crash a0 for 20s
wait 1m
produce p A/t-0 1
until hw B/t-0=1 within 2m
`

func runBriefOutage(t *testing.T, choose, revision string, sets ...string) (r *runner.Result, heard uint64) {
	t.Helper()
	s, err := testcase.Parse("x", []byte(briefOutage+choose))
	if err != nil {
		t.Fatal(err)
	}
	d, err := runner.Choose(s, revision, sets)
	if err != nil {
		t.Fatal(err)
	}
	if r, err = runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true,
		Observers: []runner.Observer{runner.Listener(func(*event.Event) { heard++ })}}); err != nil {
		t.Fatal(err)
	}
	return r, heard
}

func TestHarmlessOutageLeavesTheRunAlone(t *testing.T) {
	want, _ := runBriefOutage(t, "", "hardened")
	for _, state := range []record.State{record.Preparing, record.Failed} {
		for blocker := 1; blocker <= 3; blocker++ {
			got, heard := runBriefOutage(t, fmt.Sprintf("choose outage %d #0=%d\n", state, blocker), "hardened")
			if got.Violated() || got.Unused > 0 || got.Hash != want.Hash || heard != want.Events || got.Crossed != want.Crossed {
				t.Errorf("%v, blocker %d: %s; %d unused choices, %d of %d events heard, cross-check %v, want %v",
					state, blocker, got.Summary(), got.Unused, heard, want.Events, got.Crossed, want.Crossed)
			}
		}
	}
}

func TestRunFollowsAnOutageThatFails(t *testing.T) {
	const needsSource = "stop-from=mirroring-or-paused"
	if r, _ := runBriefOutage(t, "", "hardened", needsSource); r.Violated() {
		t.Fatalf("the outage heals, but: %s", r.Summary())
	}
	r, heard := runBriefOutage(t, fmt.Sprintf("choose outage %d #0=2\n", record.Failed), "hardened", needsSource)
	if got := r.ViolatedProperties(); !slices.Contains(got, "failover-available") || len(r.Failures) > 0 || heard != r.Events {
		t.Errorf("violated %v, unmet %v, %d of %d events heard; want failover-available", got, r.Failures, heard, r.Events)
	}
}

func TestOnlySwarmSeedsTryOutages(t *testing.T) {
	testenv.Long(t)
	hardened, err := runner.Choose(&format.Scenario{}, "hardened", nil)
	if err != nil {
		t.Fatal(err)
	}
	for level, want := range map[faults.Level]bool{faults.Light: false, faults.Swarm: true} {
		tried := false
		for seed := range uint64(10) {
			r, err := runner.Run(generate.Generate(seed, level), runner.Options{Protocol: hardened.Config}.WithLevel(seed, level))
			if err != nil {
				t.Fatal(err)
			}
			tried = tried || slices.ContainsFunc(r.Deviations, func(d choice.Deviation) bool { return d.Key.Label == choice.Outage })
		}
		if tried != want {
			t.Errorf("%v: an outage was tried: %v", level, tried)
		}
	}
}
