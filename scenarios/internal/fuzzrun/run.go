package fuzzrun

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// dirVariable is the environment variable that gives the workers the directory of their coordinator.
const dirVariable = "MIRRORSIM_FUZZ_DIR"

// countRecords has an empty record for each input that has run.
const countRecords = "count"

// Run is one process's part in fuzzing a target. The coordinator starts the workers, and the workers run the inputs.
// If the target is not being fuzzed, one process runs the starting and saved inputs, and Finish has no effect.
type Run struct {
	f         *testing.F
	dir       string // shared by the coordinator and its workers; "" without fuzzing
	cache     string // the target's directory in Go's cache; "" except in the coordinator
	unmutated int    // at most this many inputs run before the first mutated one

	local localRecords
}

// Selects reports whether -fuzz selects the named target. Under -fuzz the other targets still run as plain tests.
func Selects(target string) bool {
	pattern, _, _ := strings.Cut(flagValue("test.fuzz"), "/")
	return pattern != "" && matches(pattern, target)
}

// InWorker reports whether this process is a worker of go test -fuzz.
func InWorker() bool { return flagValue("test.fuzzworker") == "true" }

// SavedDir returns the directory in which Go saves the failing inputs of f.
func SavedDir(f *testing.F) string { return filepath.Join("testdata", "fuzz", f.Name()) }

// Start must precede f.Fuzz.
func Start(f *testing.F) *Run {
	f.Helper()
	r := &Run{f: f}
	switch {
	case InWorker():
		r.dir = os.Getenv(dirVariable)
	case Selects(f.Name()):
		must(f, r.coordinate())
	}
	return r
}

// coordinate gives the fuzzer a temporary cache with a part of the real one. The saved inputs are not in any cache, so all of them run.
func (r *Run) coordinate() error {
	r.dir, r.cache = r.f.TempDir(), filepath.Join(flagValue("test.fuzzcachedir"), r.f.Name())
	r.f.Setenv(dirVariable, r.dir)
	saved, err := newestFirst(SavedDir(r.f))
	if err != nil {
		return err
	}
	cached, err := copyNewest(r.cache, r.temporaryCache(), cacheLimit(flagValue("test.fuzztime")))
	if err != nil {
		return err
	}
	r.unmutated = len(saved) + cached
	minimize := false
	flag.Visit(func(given *flag.Flag) { minimize = minimize || given.Name == "test.fuzzminimizetime" })
	if !minimize {
		err = flag.Set("test.fuzzminimizetime", "0")
	}
	return errors.Join(err, flag.Set("test.fuzzcachedir", r.dir))
}

func (r *Run) temporaryCache() string { return filepath.Join(r.dir, r.f.Name()) }

// Add adds a starting input. It replaces f.Add.
func (r *Run) Add(args ...any) {
	r.f.Add(args...)
	r.unmutated++
}

// Count notes that an input has run. The fuzz function must call it for every input.
func (r *Run) Count(t *testing.T) {
	t.Helper()
	r.Send(t, countRecords, "")
}

// Finish must follow f.Fuzz. It adds the new inputs to Go's cache, and fails a run in which no mutated input ran.
func (r *Run) Finish() {
	r.f.Helper()
	if r.cache == "" {
		return
	}
	_, err := copyNewest(r.temporaryCache(), r.cache, everything)
	must(r.f, err)
	switch ran := len(r.Received(countRecords)); {
	case r.f.Failed():
	case ran > r.unmutated:
		r.f.Logf("%d mutated inputs ran", ran-r.unmutated)
	default:
		r.f.Errorf("inconclusive: no mutated input ran. Fuzzing ended after %d of the %d starting, saved and cached inputs; "+
			"give it a longer -fuzztime, as a count such as 2000x", ran, r.unmutated)
	}
}

func flagValue(name string) string {
	if f := flag.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("fuzzing: %v", err)
	}
}
