package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// scoredDefects returns four defects that replace one statement. A scenario that the scorer keeps for them goes into dir.
func scoredDefects(dir string) ([]*defect, error) {
	const old = "\tl.emitHighWatermark(leaderEpoch, out)\n\treturn true\n"
	for name, code := range map[string]string{"harmless": old, "hangs": "for {}\n", "panics": "panic(1)\n", "silent": "return true\n"} {
		text := "# A test.\nfile model/plog/watermark.go\n--- old\n" + old + "--- new\n" + code
		if err := os.WriteFile(filepath.Join(dir, name+".defect"), []byte(text), 0o644); err != nil {
			return nil, err
		}
	}
	return readBatch(dir)
}

// The four defects replace the same statement, so this also covers defects that overlap.
func TestScore(t *testing.T) {
	x := setUp(t)
	var out strings.Builder
	s := scorer{search: bySweep, start: 5, count: 3, timeout: 5 * time.Second, keep: true}
	if all, err := s.scorePart(&out, x.defects(), x.scored); all || err != nil {
		t.Fatalf("all detected: %v, error: %v\n%s", all, err, &out)
	}
	for _, want := range []string{`harmless .* NOT DETECTED`, `hangs +[\d.]+  \(hang\) .*seed=5`, `panics +[\d.]+  \(panic\) .*seed=5`,
		`silent +[\d.]+  [a-z].*seed=5`,
		`3 of 4 detected \(75%\) by sweep within 3 runs from seed 5; 2 of them`} {
		if !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	defects, err := readBatch(buildDir)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range defects {
		if _, err := os.Stat(d.scenario); (err == nil) != (d.name == "silent") {
			t.Errorf("%s has the scenario %q: %v\n%s", d.name, d.scenario, err, &out)
		}
	}
}

func TestScoreOfGoTests(t *testing.T) {
	x := setUp(t)
	returning := slices.DeleteFunc(slices.Clone(x.scored), func(d *defect) bool { return d.name == "hangs" || d.name == "panics" })
	t.Setenv("GODEBUG", "fuzzseed=1") // Go's fuzzer otherwise seeds its mutations from the clock
	for _, search := range []search{byRapid, byFuzzer} {
		var out strings.Builder
		s := scorer{search: search, start: 5, count: 10, timeout: 5 * time.Minute}
		_, err := s.scorePart(&out, x.defects(), returning)
		want := regexp.MustCompile(`harmless .* NOT DETECTED\nsilent +[\d.]+  [a-z]`)
		if err != nil || !want.MatchString(out.String()) {
			t.Errorf("%s: error %v\n%s", search, err, &out)
		}
	}
}
