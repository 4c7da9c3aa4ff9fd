package sweep

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

func TestHarmAndBlindChecks(t *testing.T) {
	testenv.Long(t)
	t.Chdir(t.TempDir())
	o := SweepOptions{Count: 24, Level: faults.Swarm, Designs: []*runner.Design{{Revision: "aligned"}}}
	var files []string
	for i := range 2 {
		o.Shard = Shard{i, 2}
		files = append(files, store(t, fmt.Sprint(i), sweepOf(t, o)))
	}
	r, err := Merge(files...)
	if err != nil {
		t.Fatal(err)
	}
	worst, least := property.Harm(0), property.DataLost
	for _, f := range r.Failures {
		worst, least = max(worst, f.Harm), min(least, f.Harm)
	}
	var blind, checks float64
	for _, p := range r.Properties {
		blind, checks = blind+float64(p.Blind), checks+float64(p.Occasions)
	}
	if least == 0 || least == worst || blind == 0 || *r.BlindPercent != blind*100/checks {
		t.Fatalf("harms from %v to %v; %v of %v checks are blind, reported as %v%%", least, worst, blind, checks, *r.BlindPercent)
	}
	text := r.Text(false)
	if first := regexp.MustCompile(`VIOLATED \S+ \((?:then )?(.*?)\)`).FindStringSubmatch(text)[1]; first != worst.String() {
		t.Errorf("the first group has %q, want %q", first, worst)
	}
	for _, want := range []string{
		fmt.Sprintf("\nviolated: %v; 24 runs", worst),
		fmt.Sprintf("\n%.2f%% of the checks could not be judged", *r.BlindPercent),
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
	if want := fmt.Sprintf("damaged partitions: %.2f%% of all", *r.BlindPercent); !strings.Contains(r.Text(true), want) {
		t.Errorf("%q is missing from:\n%s", want, r.Text(true))
	}
}

func TestReleasedShardsHaveNoHarm(t *testing.T) {
	const dir = "../../cmd/mirrorsim/testdata/8dd45c1/"
	r, err := Merge(dir+"violated-shard-0.json", dir+"violated-shard-1.json")
	if err != nil {
		t.Fatal(err)
	}
	text := r.Text(true) + reportText(t, r)
	for _, want := range []string{"\nviolated: harm unknown; ", "damaged partitions: not recorded", `"unknown"`} {
		if !strings.Contains(text, want) || r.BlindPercent != nil {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}
