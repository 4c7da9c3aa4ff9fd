package acceptance

import (
	"path/filepath"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explore"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
	"mirrorsim/scenarios/sweep"
)

func hashOfRun(t *testing.T, s *format.Scenario, o runner.Options) uint64 {
	t.Helper()
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r.Hash
}

func TestZeroOptionsUseTheScenariosProtocol(t *testing.T) {
	for _, revision := range []string{"", "add-remove", "hardened"} {
		s := generate.Generate(1, faults.None)
		s.Revision, s.Sets = revision, []format.Set{{Key: "stop-bump", Token: "plus-one"}}
		d, err := runner.Choose(s, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		if hashOfRun(t, s, runner.Options{}) != hashOfRun(t, s, runner.Options{Protocol: d.Config}) {
			t.Errorf("protocol %q was ignored", revision)
		}
	}
}

func TestWithSeedRepeatsTheSweep(t *testing.T) {
	testenv.Long(t)
	for level := range faults.Level(len(faults.Levels())) {
		var want uint64
		_, err := sweep.Sweep(t.Context(), sweep.SweepOptions{Start: 9, Count: 1, Level: level,
			Each: func(_ uint64, r *runner.Result) { want = r.Hash }})
		if err != nil {
			t.Fatal(err)
		}
		if got := hashOfRun(t, generate.Generate(9, level), runner.Options{}.WithSeed(9)); got != want {
			t.Errorf("%v: hash %x, in the sweep %x", level, got, want)
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }

func TestMeaninglessZeroValuesAreErrors(t *testing.T) {
	ctx := t.Context()
	_, _, recordErr := runner.Record(nil, nil, runner.Options{})
	for name, err := range map[string]error{
		"Run":            errorOf(runner.Run(nil, runner.Options{})),
		"partial Config": errorOf(runner.Run(generate.Generate(1, faults.None), runner.Options{Protocol: protocol.Config{Marker: 1}})),
		"Record":         recordErr,
		"Replay":         errorOf(new(runner.Recording).Replay(runner.Options{})),
		"Verify":         errorOf(runner.Verify(ctx, "", nil, nil, 0)),
		"Tell":           errorOf(report.Tell("", nil, nil)),
		"Shrink":         errorOf(shrink.Shrink(ctx, nil, shrink.ShrinkOptions{})),
		"Doom":           errorOf(shrink.Doom(ctx, "", nil, shrink.DoomOptions{})),
		"Explore":        errorOf(explore.Explore(ctx, nil, explore.ExploreOptions{})),
	} {
		if err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func TestZeroCountsRunNothing(t *testing.T) {
	ctx, o := t.Context(), sweep.SweepOptions{Level: faults.Light}
	if r, err := sweep.Sweep(ctx, o); err != nil || r.Runs != 0 || r.Canary != nil || r.Verdict != "unknown" {
		t.Errorf("Sweep: %+v, %v", r, err)
	}
	if r, err := sweep.Soak(ctx, o, filepath.Join(t.TempDir(), "resume.jsonl")); err != nil || r.Runs != 0 || r.Verdict != "unknown" {
		t.Errorf("Soak: %+v, %v", r, err)
	}
	for _, columns := range [][]sweep.CompareDesign{nil, {{Name: "default"}}} {
		if r, err := sweep.CompareDesigns(ctx, sweep.CompareDesignsOptions{Columns: columns}); err != nil || len(r.Columns) != len(columns) {
			t.Errorf("CompareDesigns: %+v, %v", r, err)
		}
	}
}
