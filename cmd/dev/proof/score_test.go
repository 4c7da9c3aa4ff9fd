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

// writeBatch returns a directory with four defects. The tests share them, because each new batch compiles most of the tree again.
func writeBatch(t *testing.T) string {
	t.Helper()
	const old = "\tl.emitHighWatermark(leaderEpoch, out)\n\treturn true\n"
	dir := t.TempDir()
	for name, code := range map[string]string{"harmless": old, "hangs": "for {}\n", "panics": "panic(1)\n", "silent": "return true\n"} {
		text := "# A test.\nfile model/plog/watermark.go\n--- old\n" + old + "--- new\n" + code
		if err := os.WriteFile(filepath.Join(dir, name+".defect"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// The four defects replace the same statement, so this also covers defects that overlap.
//
//test:slow
func TestScore(t *testing.T) {
	if testing.Short() {
		t.Skip("builds mirrorsim with a batch of defects")
	}
	dir := writeBatch(t)
	var out strings.Builder
	s := scorer{search: bySweep, start: 5, count: 3, timeout: 5 * time.Second, keep: true}
	if all, err := s.score(&out, dir); all || err != nil {
		t.Fatalf("all detected: %v, error: %v\n%s", all, err, &out)
	}
	for _, want := range []string{`harmless .* NOT DETECTED`, `hangs +[\d.]+  \(hang\) .*seed=5`, `panics +[\d.]+  \(panic\) .*seed=5`,
		`silent +[\d.]+  [a-z].*seed=5`,
		`3 of 4 detected \(75%\) by sweep within 3 runs from seed 5; 2 of them`} {
		if !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	defects, err := readBatch(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range defects {
		if _, err := os.Stat(d.scenario); (err == nil) != (d.name == "silent") {
			t.Errorf("%s has the scenario %q: %v\n%s", d.name, d.scenario, err, &out)
		}
	}
}

//test:slow
func TestScoreOfGoTests(t *testing.T) {
	if testing.Short() {
		t.Skip("builds mirrorsim and a test with a batch of defects")
	}
	batch, err := readBatch(writeBatch(t))
	if err != nil {
		t.Fatal(err)
	}
	returning := slices.DeleteFunc(slices.Clone(batch), func(d *defect) bool { return d.name == "hangs" || d.name == "panics" })
	t.Setenv("GODEBUG", "fuzzseed=1") // Go's fuzzer otherwise seeds its mutations from the clock
	for _, search := range []search{byRapid, byFuzzer} {
		var out strings.Builder
		s := scorer{search: search, start: 5, count: 10, timeout: 5 * time.Minute}
		_, err := s.scorePart(&out, batch, returning)
		want := regexp.MustCompile(`harmless .* NOT DETECTED\nsilent +[\d.]+  [a-z]`)
		if err != nil || !want.MatchString(out.String()) {
			t.Errorf("%s: error %v\n%s", search, err, &out)
		}
	}
}
