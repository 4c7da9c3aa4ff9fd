package sweep

import (
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// crossVerdict is the verdict on cross-check; false if the run has none.
func crossVerdict(r *runner.Result) (property.Verdict, bool) {
	i := slices.IndexFunc(r.Verdicts, func(v property.Verdict) bool { return v.Property == property.Crossed.String() })
	if i < 0 {
		return property.Verdict{}, false
	}
	return r.Verdicts[i], true
}

// A run has a verdict on cross-check where it was asked for, and the same history either way.
func TestCrossCheckOfARun(t *testing.T) {
	for _, c := range []struct {
		name, scenario string
		sets           []string
		want           property.Status
	}{
		{"a correct run", "F1", nil, property.Holds},
		{"a write of a deposed leader", "S3", []string{"coordinator-fence=none"}, property.Violated},
		{"an acknowledged batch that is nowhere", "T4", []string{"producer-ids=keep"}, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			file, err := catalogue.Find(c.scenario)
			if err != nil {
				t.Fatal(err)
			}
			s, err := file.Scenario()
			if err != nil {
				t.Fatal(err)
			}
			d, err := runner.Choose(s, "", c.sets)
			if err != nil {
				t.Fatal(err)
			}
			plain, err := runner.Run(s, runner.Options{Protocol: d.Config})
			if err != nil {
				t.Fatal(err)
			}
			if v, ok := crossVerdict(plain); ok {
				t.Errorf("nobody asked, and it has %+v", v)
			}
			crossed, err := runner.Run(s, runner.Options{Protocol: d.Config, CrossCheck: true})
			if err != nil {
				t.Fatal(err)
			}
			if v, _ := crossVerdict(crossed); v.Status != c.want || v.Occasions == 0 {
				t.Errorf("cross-check %v %v, want %v", v.Status, v.Violations, c.want)
			}
			if crossed.Hash != plain.Hash {
				t.Errorf("hash %x, without the cross-check %x", crossed.Hash, plain.Hash)
			}
		})
	}
}

func TestSweepCrossChecksEverySeed(t *testing.T) {
	d, err := runner.Choose(generate.Generate(0, faults.None), "hardened", nil)
	if err != nil {
		t.Fatal(err)
	}
	const seeds = 5
	checked := 0
	_, err = Sweep(t.Context(), SweepOptions{Count: seeds, Level: faults.Light, Designs: []*runner.Design{d},
		Each: func(_ uint64, r *runner.Result) {
			if v, _ := crossVerdict(r); v.Occasions > 0 {
				checked++
			}
		}})
	if err != nil || checked != seeds {
		t.Errorf("%d of %d seeds were checked, error %v", checked, seeds, err)
	}
}
