package scenarios

import (
	"path/filepath"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
)

func hashOfRun(t *testing.T, s *format.Scenario, o Options) uint64 {
	t.Helper()
	r, err := Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r.Hash
}

func TestZeroOptionsUseTheScenariosProtocol(t *testing.T) {
	for _, revision := range []string{"", "add-remove", "hardened"} {
		s := Generate(1, faults.None)
		s.Revision, s.Sets = revision, []format.Set{{Key: "stop-bump", Token: "plus-one"}}
		d, err := Choose(s, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		if hashOfRun(t, s, Options{}) != hashOfRun(t, s, Options{Protocol: d.Config}) {
			t.Errorf("protocol %q was ignored", revision)
		}
	}
}

func TestWithSeedRepeatsTheSweep(t *testing.T) {
	for level := range faults.Level(len(faults.Levels())) {
		var want uint64
		_, err := Sweep(t.Context(), SweepOptions{Start: 9, Count: 1, Level: level, Each: func(_ uint64, r *Result) { want = r.Hash }})
		if err != nil {
			t.Fatal(err)
		}
		if got := hashOfRun(t, Generate(9, level), Options{}.WithSeed(9)); got != want {
			t.Errorf("%v: hash %x, in the sweep %x", level, got, want)
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }

func TestMeaninglessZeroValuesAreErrors(t *testing.T) {
	ctx := t.Context()
	_, _, recordErr := Record(nil, nil, Options{})
	for name, err := range map[string]error{
		"Run":            errorOf(Run(nil, Options{})),
		"partial Config": errorOf(Run(Generate(1, faults.None), Options{Protocol: protocol.Config{Marker: 1}})),
		"Record":         recordErr,
		"Replay":         errorOf(new(Recording).Replay(Options{})),
		"Verify":         errorOf(Verify(ctx, "", nil, nil, 0)),
		"Tell":           errorOf(Tell("", nil, nil)),
		"Shrink":         errorOf(Shrink(ctx, nil, ShrinkOptions{})),
		"Doom":           errorOf(Doom(ctx, "", nil, DoomOptions{})),
		"Explore":        errorOf(Explore(ctx, nil, ExploreOptions{})),
	} {
		if err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

func TestZeroCountsRunNothing(t *testing.T) {
	ctx, o := t.Context(), SweepOptions{Level: faults.Light}
	if r, err := Sweep(ctx, o); err != nil || r.Runs != 0 || r.Canary != nil || r.Verdict != "unknown" {
		t.Errorf("Sweep: %+v, %v", r, err)
	}
	if r, err := Soak(ctx, o, filepath.Join(t.TempDir(), "resume.jsonl")); err != nil || r.Runs != 0 || r.Verdict != "unknown" {
		t.Errorf("Soak: %+v, %v", r, err)
	}
	for _, columns := range [][]CompareDesign{nil, {{Name: "default"}}} {
		if r, err := CompareDesigns(ctx, CompareDesignsOptions{Columns: columns}); err != nil || len(r.Columns) != len(columns) {
			t.Errorf("CompareDesigns: %+v, %v", r, err)
		}
	}
	if r, err := Guide(ctx, GuideOptions{}); err != nil || r.Runs != 0 {
		t.Errorf("Guide: %+v, %v", r, err)
	}
	if r, err := MeasureGuidance(ctx, GuidanceOptions{}); err != nil || r.Pairs != 0 {
		t.Errorf("MeasureGuidance: %+v, %v", r, err)
	}
}
