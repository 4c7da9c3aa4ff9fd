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

// mediumBound is reached only by a run that never becomes idle.
const mediumBound = 100_000

// rerunBound is reached by rerun.scn only with a fix.
const rerunBound = 15_000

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
func (m *failingModule) useSmallBound() { m.useBound(smallBound) }

func (m *failingModule) useBound(inputs int) { m.Setenv("TEST_BOUND", strconv.Itoa(inputs)) }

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

// saveEdit saves an input that edits a file of StartFrom, and returns the pattern that selects it.
func (m *failingModule) saveEdit(target, file string) string {
	m.Helper()
	in := fuzzInput{Number: numberOf(baseOf(catalogue.File{Path: file})) + 1}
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

var listedSkip = regexp.MustCompile(`(?m)^ +(in .*)\n(?: +Repeat: (.*))?`)

// repeatsSkips runs the command of each skip that a summary lists. It must skip one input for the same reason.
func (m *failingModule) repeatsSkips(out string) {
	m.Helper()
	skips := listedSkip.FindAllStringSubmatch(out, -1)
	if len(skips) == 0 {
		m.Fatalf("no skip is listed:\n%s", out)
	}
	for _, skip := range skips {
		reason, line := skip[1], skip[2]
		wantAll(m.T, command(m.T, os.TempDir(), "bash", "-c", line), "skipped: "+reason, "skipped 1 of 1 input")
	}
}

func testBoundSkipsInAWorker(m *failingModule) {
	m.useSmallBound()
	out := command(m.T, m.dir, "bash", "-c", fuzzCommand("FuzzOneSeed", 4)+" -test.v=false")
	wantAll(m.T, out, "mirrortest: skipped ", " of 4 inputs", "in seed 0 with faults swarm (", reachedBound)
	m.repeatsSkips(out)
	m.wantNothingSaved("FuzzOneSeed")
}

func testBoundSkipsAfterPostponing(m *failingModule) {
	m.useSmallBound()
	out := m.fuzz("FuzzSlowSeed", 3)
	wantAll(m.T, out, "that took too long", " of 3 inputs", "in seed 0 with faults swarm (", reachedBound)
	m.repeatsSkips(out)
	m.wantNothingSaved("FuzzSlowSeed")
}

func testBoundSkipsASavedInput(m *failingModule) {
	m.useSmallBound()
	input, err := os.ReadFile("testdata/input-at-bound")
	must(m, err)
	m.write("testdata/fuzz/FuzzSeeds/saved", input)
	wantAll(m.T, m.plain("FuzzSeeds/saved"), "--- SKIP: FuzzSeeds/saved", "skipped 1 of 1 input", reachedBound)
	wantAll(m.T, m.plain(m.saveEdit("FuzzEndless", "endless.scn")), "--- SKIP: FuzzEndless/", "after 1 edit", reachedBound)
}

func testBoundFailsALivelock(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.plain("FuzzSeeds/seed#[0-3]$"), "skipped 4 of 4 inputs")
	wantAll(m.T, m.plainFails("FuzzSeeds/seed#[0-4]$"), "inconclusive: 5 of 5 inputs reached the bound")
	out := m.fuzzFails("FuzzSeeds", 10)
	wantAll(m.T, out, "inconclusive: ", " of 10 inputs reached the bound")
	m.repeatsSkips(out)
	m.wantNothingSaved("FuzzSeeds")
}

// The run with the finding's fix reaches the bound too, so AllowKnown cannot accept the violation.
func testBoundKeepsAViolation(m *failingModule) {
	m.useSmallBound()
	wantAll(m.T, m.plainFails(m.saveEdit("FuzzEndlessAligned", "endless.scn")), "safe-discovery is violated")
	wantAll(m.T, m.plainFails(m.saveEdit("FuzzEndlessKnown", "endless.scn")), "safe-discovery is violated", "no way to confirm a fix")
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

func testBoundFailsATargetThatDecidesNothing(m *failingModule) {
	m.useSmallBound()
	for _, pattern := range []string{"FuzzOnlySeed", "TestNone/one|FuzzOnlySeed"} {
		out := m.plainFails(pattern)
		wantAll(m.T, out, "inconclusive: 1 of 1 input reached the bound")
		m.repeatsSkips(out)
	}
	out := m.fails(`cd "$MODULE" && ` + fuzzCommand("FuzzSeeds", 4) + " -test.run FuzzSeeds/seed#0")
	wantAll(m.T, out, "inconclusive: 4 of 4 inputs reached the bound")
	wantAll(m.T, m.plain("FuzzOneSeed"), "skipped 1 of 2 inputs")
}

func testBoundInARerun(m *failingModule) {
	const reason = "AllowKnown cannot confirm the cause of the violation of failover-available. In a rerun"
	m.useBound(rerunBound)
	m.wantInconclusive(m.plainFails("TestRerun"), reason)
	m.wantInconclusive(m.fuzzFails("FuzzRerun", 1), reason)
	for _, target := range []string{"FuzzRerun", "FuzzRerunWithRules"} {
		wantAll(m.T, m.plain(m.saveEdit(target, "rerun.scn")), "skipped 1 of 1 input", reason)
	}
}

// wantInconclusive checks the reason in the output of a failed test, and in that of the command which it prints.
func (m *failingModule) wantInconclusive(out, reason string) {
	m.Helper()
	wantAll(m.T, out, "inconclusive: in ", reason)
	printed := commandsOfReport.FindStringSubmatch(out)
	if printed == nil {
		m.Fatalf("no command:\n%s", out)
	}
	wantAll(m.T, m.fails(printed[1]), "inconclusive: in ", reason)
}

// The starting input of FuzzRareLivelock passes, so the printed command fails only if Go has saved the input.
func testBoundFailsALeadersLivelock(m *failingModule) {
	m.useBound(mediumBound)
	m.wantInconclusive(m.plainFails("FuzzLivelock"), "without the option Leader")
	m.plain("FuzzRareLivelock")
	m.wantInconclusive(m.fuzzFails("FuzzRareLivelock", 2000), "without the option Leader")
}

func testBoundFailsAPostponedLivelock(m *failingModule) {
	m.useBound(mediumBound)
	out := m.fuzzFails("FuzzSlowLivelock", 2)
	wantAll(m.T, out, "that took too long", "Failing input written to")
	m.wantInconclusive(out, "without the option Leader")
}

func testBoundFailsIfOnlyTheRulesReachIt(m *failingModule) {
	m.useBound(mediumBound)
	m.wantInconclusive(m.plainFails(m.saveEdit("FuzzLargeBump", "bump.scn")), "without the option Rules")
}

func testBoundSkipsIfOwnCodeIsNotTheCause(m *failingModule) {
	m.useSmallBound()
	for _, target := range []string{"FuzzRightLeader", "FuzzRightRules"} {
		wantAll(m.T, m.plain(target), "skipped 1 of 2 inputs")
		m.repeatsSkips(m.fuzz(target, 4))
		m.wantNothingSaved(target)
	}
}
