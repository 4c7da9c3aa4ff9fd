package mirrortest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

// failingModule is a module of another name with the tests of testdata/failing.
type failingModule struct {
	*testing.T
	root, dir string
}

// newFailingModule writes the module into a directory whose name needs quoting.
func newFailingModule(t *testing.T) *failingModule {
	testenv.Long(t)
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip(err)
	}
	// In another module, rapid and the fuzzer draw fresh seeds by default.
	t.Setenv("RAPID_SEED", flagValue("rapid.seed"))
	t.Setenv("GODEBUG", "fuzzseed=1")
	root, err := filepath.Abs("../..")
	must(t, err)
	temp, err := os.MkdirTemp("", "failing") // no command is printed for a file in a t.TempDir
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(temp)) })
	m := &failingModule{t, root, filepath.Join(temp, "user's module")}
	must(t, os.CopyFS(m.dir, os.DirFS("testdata/failing")))
	must(t, os.Mkdir(filepath.Join(m.dir, "testdata"), 0o700))
	for _, name := range []string{"../../go.mod", "../../go.sum", failback} {
		text, err := os.ReadFile(name)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(m.dir, strings.TrimPrefix(name, "../../")), text, 0o600))
	}
	t.Setenv("GOWORK", "off")
	t.Setenv("TMPDIR", temp)
	t.Setenv("RAPID_SHRINKTIME", "1ms")
	t.Setenv("MODULE", m.dir)
	command(t, m.dir, "go", "mod", "edit", "-module=failing", "-require=mirrorsim@v0.0.0", "-replace=mirrorsim="+root)
	return m
}

// link makes go test in later commands run one binary, because linking it for each command would take a minute.
func (m *failingModule) link(buildFlags ...string) *failingModule {
	command(m.T, m.dir, "go", append([]string{"test", "-c", "-vet=off", "-o", "failing.test"}, buildFlags...)...)
	const script = `#!/usr/bin/env bash
cd "$3" && shift 3
for word; do
	case $word in -v | -run | -bench | -fuzz | -fuzzcachedir | -parallel | -timeout) word=-test.${word#-} ;; -args) continue ;; esac
	words+=("$word")
done
exec ./failing.test "${words[@]}"
`
	must(m, os.WriteFile(filepath.Join(m.dir, "go"), []byte(script), 0o700))
	m.Setenv("PATH", m.dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	return m
}

// fails runs a command line in another directory, and returns its output. The command must fail.
func (m *failingModule) fails(line string) string {
	m.Helper()
	cmd := exec.CommandContext(m.Context(), "bash", "-c", line)
	cmd.Dir = os.TempDir()
	out, err := cmd.CombinedOutput()
	if err == nil {
		m.Fatalf("%s passed:\n%s", line, out)
	}
	return string(out)
}

// printedFailure is a failure as a report states it.
type printedFailure struct {
	headline string
	commands []string
	isNew    bool // AllowKnown has picked it, so it need not be the worst of its run
}

var (
	logEntry         = regexp.MustCompile(`(?m)^ +\w+\.go:\d+: `)
	headlineOfReport = regexp.MustCompile(`^(?:(?:.*?:\d+: |line \d+: )?(?:VIOLATED )?((?s:.*?))\n +Found in |(Panic in .*))`)
	commandsOfReport = regexp.MustCompile(`Reproduce:\n((?: +(?:go test|mirrorsim) .*\n)+)`)
)

func printedFailures(out string) (list []printedFailure) {
	entries := logEntry.Split(out, -1)
	for i, entry := range entries {
		match := headlineOfReport.FindStringSubmatch(entry)
		if match == nil || i == 0 {
			continue
		}
		f := printedFailure{headline: strings.Join(strings.Fields(match[1]+match[2]), " ")}
		f.isNew = strings.HasPrefix(entries[i-1], "this failure is new")
		if match := commandsOfReport.FindStringSubmatch(entry); match != nil {
			for line := range strings.Lines(match[1]) {
				f.commands = append(f.commands, strings.TrimSpace(line))
			}
		}
		list = append(list, f)
	}
	return list
}

// reproduces runs go test with args, expects a number of failures, and runs every command that they print.
func (m *failingModule) reproduces(args string, failures int) (out string) {
	m.Helper()
	out = m.fails(`go test -C "$MODULE" ` + args)
	list := printedFailures(out)
	if len(list) != failures {
		m.Fatalf("%d failures, want %d:\n%s", len(list), failures, out)
	}
	for _, f := range list {
		if len(f.commands) == 0 {
			m.Errorf("no command for %s", f.headline)
		}
		for _, line := range f.commands {
			if again := m.fails(line); !f.recursIn(line, again) {
				m.Errorf("%s\ndoes not fail with\n%s\nbut with\n%s", line, f.headline, again)
			}
		}
	}
	return out
}

var (
	firstViolationOfRun = regexp.MustCompile(`VIOLATED \S+ `)
	unmetExpectation    = regexp.MustCompile("^`expect [^`]*` is not met")
)

// recursIn reports whether the output of a command has f as its only or first failure. A minimized scenario has other offsets, so for
// mirrorsim the property is compared.
func (f printedFailure) recursIn(line, out string) bool {
	if strings.HasPrefix(line, "go test") {
		again := printedFailures(out)
		return len(again) == 1 && again[0].headline == f.headline
	}
	out = strings.Join(strings.Fields(out), " ")
	if unmet := unmetExpectation.FindString(f.headline); unmet != "" {
		return strings.Contains(out, unmet) && !strings.Contains(out, "VIOLATED")
	}
	property, _, _ := strings.Cut(f.headline, " ")
	if f.isNew { // the report of the command may only name it, after a known violation
		return strings.Contains(out, "VIOLATED ") && strings.Contains(out, " "+property+" (")
	}
	return firstViolationOfRun.FindString(out) == "VIOLATED "+property+" "
}

// reproducesInMirrorsim is reproduces for failures that need no Go code. Each saves a file, and some can also name their original run.
func (m *failingModule) reproducesInMirrorsim(args string, failures, originals int) {
	m.Helper()
	command(m.T, m.root, "go", "build", "-buildvcs=false", "-o", m.dir, "./cmd/mirrorsim")
	out := m.link().reproduces(args, failures)
	if saved, all := strings.Count(out, "/mirrortest-"), strings.Count(out, "  mirrorsim run "); saved != failures || all != saved+originals {
		m.Errorf("%d commands for saved files and %d for original runs, want %d and %d:\n%s", saved, all-saved, failures, originals, out)
	}
}

func TestPrintedCommandsOfWrittenScenariosFail(t *testing.T) {
	newFailingModule(t).reproducesInMirrorsim("-run Written", 4, 2)
}

func TestPrintedCommandsOfSearchesFail(t *testing.T) {
	newFailingModule(t).reproducesInMirrorsim("-run Search", 2, 2)
}

func TestPrintedCommandsFailWithGoCode(t *testing.T) {
	out := newFailingModule(t).link().reproduces("-run Custom", 11)
	if strings.Contains(out, "mirrorsim run") {
		t.Errorf("mirrorsim cannot run Go code:\n%s", out)
	}
}

func TestPrintedCommandsFailUnderTheGoTool(t *testing.T) {
	out := newFailingModule(t).reproduces("-vet=off -tags mine -run OwnFlag -broken", 1)
	if !strings.Contains(out, " -tags mine ") {
		t.Errorf("the command lacks the build tag:\n%s", out)
	}
}

func TestPrintedCommandsOfFuzzingAndBenchmarksFail(t *testing.T) {
	m := newFailingModule(t).link()
	const fuzz = "-run '^$' -parallel 1 -fuzzcachedir cache -fuzz "
	m.reproduces(fuzz+"FuzzRule", 1)
	command(t, m.dir, "./failing.test", "-test.run", "FuzzLate")
	m.reproduces(fuzz+"FuzzLate", 1)
	out := m.reproduces(fuzz+"FuzzEarly", 1)
	match := regexp.MustCompile(`seed corpus entry: FuzzEarly/(seed#\d+)`).FindStringSubmatch(out)
	if match == nil || !strings.Contains(out, "/^"+match[1]+"$") {
		t.Errorf("want a command for the starting input that Go names:\n%s", out)
	}
	m.reproduces(fuzz+"FuzzEdited", 1)
	m.reproduces("-run '^$' -bench Custom", 1)
}

func TestPanicFailsOneTestOfTheBinary(t *testing.T) {
	out := newFailingModule(t).link().reproduces("-run 'PanicRule|RuleSubtle|OwnFlag' -broken", 3)
	wantAll(t, out, "Panic in scenario ", "rule TruncationOffset panicked: runtime error: index out of range", "Input: Default=",
		"failing.TestPanicRule.func1", "rules_test.go:")
}

func TestViolationSurvivesATimeout(t *testing.T) {
	m := newFailingModule(t).link()
	wantAll(t, m.fails(`go test -C "$MODULE" -run KilledWhileMinimizing`), "TestKilledWhileMinimizing fails in", "a node crashed")
	wantAll(t, m.fails(`go test -C "$MODULE" -run FailureBeforeDeadline -timeout 10s`), "a log was cut")
}

func TestOwnArguments(t *testing.T) {
	got := ownArguments(strings.Fields("-test.run x -test.v -test.short=true -test.count=2 -rapid.checks 5 -test.failfast -mine=1"))
	if want := strings.Fields("-test.short=true -rapid.checks 5 -mine=1"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func wantAll(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("missing %q in:\n%s", part, text)
		}
	}
}
