package mirrortest

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// These tests run Go's fuzzer on the targets of testdata/failing.

// fuzzCommand returns the command line that fuzzes a target for a number of inputs.
func fuzzCommand(target string, inputs int) string {
	return fmt.Sprintf(`"$MODULE"/failing.test -test.v -test.run '^$' -test.parallel 1 -test.fuzzcachedir cache `+
		`-test.fuzz '^%s$' -test.fuzztime %dx`, target, inputs)
}

// fuzz returns the output of fuzzCommand, which must pass.
func (m *failingModule) fuzz(target string, inputs int) string {
	m.Helper()
	return command(m.T, m.dir, "bash", "-c", fuzzCommand(target, inputs))
}

// fuzzFails returns the output of fuzzCommand, which must fail.
func (m *failingModule) fuzzFails(target string, inputs int) string {
	m.Helper()
	return m.fails(`cd "$MODULE" && ` + fuzzCommand(target, inputs))
}

// files returns the files in a directory of the module.
func (m *failingModule) files(dir string) []string {
	m.Helper()
	paths, err := filepath.Glob(filepath.Join(m.dir, dir, "*"))
	must(m, err)
	return paths
}

func TestFuzzing(t *testing.T) {
	module := newFailingModule(t)
	module.link(module.adjustableBound(), "-gcflags=mirrorsim/model/plog=-d=libfuzzer") // without coverage, Go uses no cache
	for name, test := range map[string]func(*failingModule){
		"no mutated input":   testFuzzingNothingFails,
		"large cache":        testFuzzingStartsFromPartOfTheCache,
		"saved input":        testFuzzingSavesAnInputThatAlwaysRuns,
		"other targets":      testFuzzingLeavesOtherTargetsPlain,
		"known findings":     testFuzzingAllowsKnownFindings,
		"slow passing input": testFuzzingPostponesASlowPass,
		"slow failing input": testFuzzingPostponesASlowFailure,
		"protocol of a file": testFuzzingKeepsTheProtocolOfAFile,

		"bound in a worker":        testBoundSkipsInAWorker,
		"bound after postponing":   testBoundSkipsAfterPostponing,
		"bound in a replay":        testBoundSkipsASavedInput,
		"bound too often":          testBoundFailsALivelock,
		"bound after a violation":  testBoundKeepsAViolation,
		"bound after an invariant": testBoundKeepsAViolatedInvariant,
		"bound without an edit":    testBoundFailsOtherRuns,
		"bound in every input":     testBoundFailsATargetThatDecidesNothing,
		"bound in a rerun":         testBoundInARerun,
		"bound by a leader":        testBoundFailsALeadersLivelock,
		"bound by a slow leader":   testBoundFailsAPostponedLivelock,
		"bound by rules":           testBoundFailsIfOnlyTheRulesReachIt,
		"bound despite own code":   testBoundSkipsIfOwnCodeIsNotTheCause,
	} {
		t.Run(name, func(t *testing.T) {
			for _, dir := range []string{"cache", "testdata/fuzz"} {
				must(t, os.RemoveAll(filepath.Join(module.dir, dir)))
			}
			test(&failingModule{t, module.root, module.dir})
		})
	}
}

func testFuzzingNothingFails(m *failingModule) {
	wantAll(m.T, m.fuzzFails("FuzzPasses", startingBases), "inconclusive: no mutated input ran")
	wantAll(m.T, m.fuzz("FuzzPasses", startingBases+1), ": 1 mutated inputs ran")
}

// fillCache adds a thousand inputs that run seeds without edits.
func (m *failingModule) fillCache(target string) {
	for seed := range uint64(1000) {
		_, err := fuzzInput{Number: numberOf(seed)}.save(filepath.Join(m.dir, "cache", target))
		must(m, err)
	}
}

func testFuzzingStartsFromPartOfTheCache(m *failingModule) {
	m.fillCache("FuzzPasses")
	wantAll(m.T, m.fuzz("FuzzPasses", 60), "gathering baseline coverage: 0/11 completed", ": 49 mutated inputs ran")
	if got := len(m.files("cache/FuzzPasses")); got <= 1000 {
		m.Errorf("the cache has %d inputs, want the old ones and some new ones", got)
	}
}

func testFuzzingSavesAnInputThatAlwaysRuns(m *failingModule) {
	wantAll(m.T, m.fuzzFails("FuzzLate", 10_000), "a node crashed", "Failing input written to")
	saved := m.files("testdata/fuzz/FuzzLate")
	if len(saved) != 1 {
		m.Fatalf("saved inputs: %q", saved)
	}
	text, err := os.ReadFile(saved[0])
	must(m, err)
	if number, err := strconv.ParseUint(string(savedNumber.FindSubmatch(text)[1]), 10, 64); err != nil || number&baseFlag == 0 {
		m.Errorf("the saved input does not name its base:\n%s", text)
	}
	m.fillCache("FuzzLate")
	wantAll(m.T, m.fuzzFails("FuzzLate", 100), "seed corpus entry: FuzzLate/"+filepath.Base(saved[0]))
}

func testFuzzingLeavesOtherTargetsPlain(m *failingModule) {
	out := command(m.T, m.dir, "bash", "-c", fuzzCommand("FuzzPasses", 10)+" -test.run FuzzLate")
	if got := strings.Count(out, "--- PASS: FuzzLate/"+startingInput); got != startingBases {
		m.Errorf("FuzzLate ran %d inputs:\n%s", got, out)
	}
}

func testFuzzingAllowsKnownFindings(m *failingModule) {
	wantAll(m.T, m.fuzzFails("FuzzFinding", 1), " is violated")
	// Every edit could lead to a new failure, so only the starting input runs.
	out := m.fuzzFails("FuzzKnownFinding", 1)
	if wantAll(m.T, out, "no mutated input ran"); strings.Contains(out, " is violated") {
		m.Errorf("a known finding fails:\n%s", out)
	}
}

func testFuzzingPostponesASlowPass(m *failingModule) {
	wantAll(m.T, m.fuzz("FuzzSlow", 2), "that took too long")
	m.wantNothingSaved("FuzzSlow")
}

func testFuzzingPostponesASlowFailure(m *failingModule) {
	wantAll(m.T, m.fuzzFails("FuzzSlowToClassify", 1), "that took too long", "this failure is new", "Failing input written to")
	saved := m.files("testdata/fuzz/FuzzSlowToClassify")
	if len(saved) != 1 {
		m.Fatalf("saved inputs: %q", saved)
	}
	wantAll(m.T, m.fails(`go test -C "$MODULE" -run FuzzSlowToClassify/`+filepath.Base(saved[0])), "this failure is new")
}

func testFuzzingKeepsTheProtocolOfAFile(m *failingModule) {
	wantAll(m.T, m.fails(`go test -C "$MODULE" -run FuzzWithoutProtocol`), "(--protocol start-stop)", " is violated")
}
