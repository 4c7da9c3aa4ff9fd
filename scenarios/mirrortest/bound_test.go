package mirrortest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	"mirrorsim/scenarios/catalogue"
)

// These are the subtests of TestFuzzing in which inputs reach the bound on work.

// smallBound is reached by endless.scn and by the seeds of these tests.
const smallBound = 1500

const reachedBound = "it reached the bound on its work"

// adjustableBound returns a build flag with which useSmallBound works. The released code has no way to change the bound.
func (m *failingModule) adjustableBound() string {
	dir := filepath.Join(m.root, "scenarios/runner/internal/bound")
	meter, err := os.ReadFile(filepath.Join(dir, "meter.go"))
	must(m, err)
	meter = regexp.MustCompile(`\bmaxInputs +=`).ReplaceAll(meter, []byte("defaultMaxInputs ="))
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {
		filepath.Join(dir, "meter.go"):      m.write("meter.go.txt", meter),
		filepath.Join(dir, "adjustable.go"): filepath.Join(packageDir, "testdata/bound.go.txt"),
	}})
	must(m, err)
	return "-overlay=" + m.write("overlay.json", overlay)
}

// useSmallBound applies to the later commands of the test.
func (m *failingModule) useSmallBound() { m.Setenv("TEST_BOUND", strconv.Itoa(smallBound)) }

// write adds a file to the module, and returns its path.
func (m *failingModule) write(name string, text []byte) string {
	m.Helper()
	path := filepath.Join(m.dir, name)
	must(m, os.MkdirAll(filepath.Dir(path), 0o700))
	must(m, os.WriteFile(path, text, 0o600))
	return path
}

// plain returns the output of the selected tests, which must pass without fuzzing.
func (m *failingModule) plain(pattern string) string {
	m.Helper()
	return command(m.T, m.dir, "./failing.test", "-test.v", "-test.run", pattern)
}

// plainFails is plain for tests that must fail.
func (m *failingModule) plainFails(pattern string) string {
	m.Helper()
	return m.fails(`go test -C "$MODULE" -run '` + pattern + `'`)
}

// saveEditOfEndless saves an input that edits endless.scn, and returns the pattern that selects it.
func (m *failingModule) saveEditOfEndless(target string) string {
	m.Helper()
	in := fuzzInput{Number: numberOf(baseOf(catalogue.File{Path: "endless.scn"})) + 1}
	path, err := in.save(filepath.Join(m.dir, "testdata/fuzz", target))
	must(m, err)
	return target + "$/" + filepath.Base(path)
}

func (m *failingModule) wantNothingSaved(target string) {
	m.Helper()
	if saved := m.files("testdata/fuzz/" + target); len(saved) > 0 {
		m.Errorf("saved inputs: %q", saved)
	}
}

func testBoundSkipsInAWorker(m *failingModule) {
	m.useSmallBound()
	out := command(m.T, m.dir, "bash", "-c", fuzzCommand("FuzzOneSeed", 4)+" -test.v=false")
	wantAll(m.T, out, "mirrortest: skipped ", " of 4 inputs", "in seed 0 with faults swarm (", reachedBound)
	m.wantNothingSaved("FuzzOneSeed")
}

func testBoundSkipsAfterPostponing(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.fuzz("FuzzSlowSeed", 3), "that took too long", " of 3 inputs", "in seed 0 with faults swarm (", reachedBound)
	m.wantNothingSaved("FuzzSlowSeed")
}

func testBoundSkipsASavedInput(m *failingModule) {
	m.useSmallBound()
	input, err := os.ReadFile("testdata/input-at-bound")
	must(m, err)
	m.write("testdata/fuzz/FuzzSeeds/saved", input)
	wantAll(m.T, m.plain("FuzzSeeds/saved"), "--- SKIP: FuzzSeeds/saved", "skipped 1 of 1 input", reachedBound)
	wantAll(m.T, m.plain(m.saveEditOfEndless("FuzzEndless")), "--- SKIP: FuzzEndless/", "after 1 edit", reachedBound)
}

func testBoundFailsALivelock(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.plain("FuzzSeeds/seed#[0-3]$"), "skipped 4 of 4 inputs")
	wantAll(m.T, m.plainFails("FuzzSeeds/seed#[0-4]$"), "inconclusive: 5 of 5 inputs reached the bound")
	wantAll(m.T, m.fuzzFails("FuzzSeeds", 10), "inconclusive: ", " of 10 inputs reached the bound")
	m.wantNothingSaved("FuzzSeeds")
}

// The run with the finding's fix reaches the bound too, so AllowKnown cannot accept the violation.
func testBoundKeepsAViolation(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.plainFails(m.saveEditOfEndless("FuzzEndlessAligned")), "safe-discovery is violated")
	wantAll(m.T, m.plainFails(m.saveEditOfEndless("FuzzEndlessKnown")), "safe-discovery is violated", "no way to confirm a fix")
}

func testBoundKeepsAViolatedInvariant(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.plainFails("FuzzViolatedAtOnce/seed#0$"), "never is violated")
	wantAll(m.T, m.fuzzFails("FuzzViolatedAtOnce", 1), "never is violated")
}

func testBoundFailsOtherRuns(m *failingModule) {
	m.useSmallBound()
	for _, test := range []string{"FuzzEndless$", "TestEndless$", "TestEndlessStrict", "TestOneSeed"} {
		wantAll(m.T, m.plainFails(test), "inconclusive: in ", reachedBound)
	}
	wantAll(m.T, m.fuzzFails("FuzzEndless", 2), "inconclusive: in ", reachedBound)
	wantAll(m.T, m.plainFails("FuzzStrict"), "Strict is for written scenarios")
}
