package mirrortest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/internal/fuzzrun"
	"mirrorsim/scenarios/runner"
)

// Fuzz is the body of a native fuzz target. An input is a base scenario and a few edits. Each edit delays, drops, repeats or adds a step,
// adds a fault of the level, or perturbs some messages, anywhere in the run. Only properties are checked, not expectations.
//
// The bases are the generated scenarios of 200 seeds, the catalogue, the findings and the corpus. [Seeds] sets the number of seeds, and
// [StartFrom] selects other scenarios. Only those keep their own protocol and set lines: all other bases run under the test's [Protocol].
//
// A plain go test runs the saved inputs and 8 seeds, or the seeds and files that the options name.
// -run 'FuzzName/seed#' runs every base once, and -run 'FuzzName/seed#459$' runs one. With -fuzz, the fuzzer starts from the first
// 8 bases and reaches the others by mutation. The target fails if fuzzing ends before a mutated input has run.
//
// An input that reaches the bound on work without a failure is skipped, and so is one whose rerun for [AllowKnown] does. It fails as
// inconclusive instead if it is an unedited file of StartFrom, or if it reaches the bound only with [Leader] or [Rules]. The target is
// inconclusive if it skips more than a twentieth of its inputs and at least five, or all of them when -run does not select single inputs.
//
//	func FuzzHardened(f *testing.F) {
//		mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"), mirrortest.AllowKnown())
//	}
func Fuzz(f *testing.F, level faults.Level, options ...Option) {
	f.Helper()
	z := newFuzzer(f, level, options...)
	run, starting := fuzzrun.Start(f), z.startingNumbers(f)
	for _, number := range starting {
		run.Add(number, []byte{})
	}
	f.Fuzz(func(t *testing.T, number uint64, data []byte) {
		defer run.Count(t)
		x := z.trialOf(t, number, data)
		if i := slices.Index(starting, number); i >= 0 && len(data) == 0 {
			x.input = fmt.Sprint(startingInput, i)
		}
		in := fuzzInput{z.pinned(number), data}
		var judged outcome
		if fuzzrun.InWorker() {
			judged = z.checkOrPostpone(t, x, run, in)
		} else {
			_, judged = z.check(t, x)
		}
		if judged.skipReason != "" {
			run.CountSkip(t, fuzzrun.Skip{Reason: judged.skipReason, Command: repeatSkipped(t, f, in)})
			t.Skipf("skipped: %s", judged.skipReason)
		}
	})
	defer reportSkips(f, run) // a postponed input can add a skip, or end the test
	found := f.Failed()
	if found && fuzzrun.Selects(f.Name()) {
		must(f, z.pinSaved(fuzzrun.SavedDir(f)))
	}
	run.Finish()
	if !found {
		z.checkPostponed(f, run)
	}
	if !f.Failed() && !run.Skips().TooMany() {
		z.conclude(f, z.reliesOnFixes())
	}
}

// startingInput precedes the index of a starting input in the name that go test gives it.
const startingInput = "seed#"

// StartFrom has [Fuzz] start from the given .scn files only, unless [Seeds] adds generated scenarios. Each file runs under its own
// protocol and set lines, except those that a [Protocol] option overrides. Every other function rejects this option.
func StartFrom(paths ...string) Option {
	return func(c *config) {
		if c.startFrom = append(c.startFrom, paths...); len(paths) == 0 {
			c.err = errors.New("StartFrom needs the path of a file")
		}
	}
}

// ownFile is a file of StartFrom.
type ownFile struct {
	catalogue.File
	design *runner.Design
}

// fuzzer turns the inputs of a fuzz target into trials.
type fuzzer struct {
	*config
	level  faults.Level
	design *runner.Design     // of the generated and built-in bases
	own    map[uint64]ownFile // by base
	bases  []uint64
	plain  int // a plain go test runs this many of the bases
}

func newFuzzer(t TB, level faults.Level, options ...Option) *fuzzer {
	t.Helper()
	must(t, checkLevel(level))
	c := applyOptions(t, options)
	if c.want != "" {
		t.Fatalf("mirrortest: Fuzz does not support WantViolation")
	}
	if c.hasSometimes() {
		t.Fatalf("mirrortest: Fuzz does not support Sometimes, because it judges each input alone; use Sweep")
	}
	z := &fuzzer{config: c, level: level, design: c.design(t, nil), own: map[uint64]ownFile{}}
	z.loadBases(t)
	return z
}

// startingNumbers returns the numbers of the starting inputs. The nth runs the nth base, whatever the flags are.
func (z *fuzzer) startingNumbers(f *testing.F) (numbers []uint64) {
	bases := z.bases[:z.plain]
	if fuzzrun.Selects(f.Name()) && len(z.bases) > startingBases {
		return z.startingIndexes()
	} else if fuzzrun.Selects(f.Name()) || strings.Contains(flagValue("test.run"), startingInput) {
		bases = z.bases
	}
	for _, base := range bases {
		numbers = append(numbers, numberOf(base))
	}
	return numbers
}

// reliesOnFixes returns the lines that qualify a pass under the protocols of the bases.
func (z *fuzzer) reliesOnFixes() string {
	var notices []string
	if len(z.bases) > len(z.own) {
		notices = append(notices, z.design.ReliesOnFixes())
	}
	for _, file := range z.own {
		notices = append(notices, file.design.ReliesOnFixes())
	}
	slices.Sort(notices)
	return strings.Join(slices.Compact(notices), "")
}
