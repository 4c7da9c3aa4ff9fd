package main

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const runbookInputs, shippedRunbooks = "testdata/runbooks/", "../../docs/examples/runbooks/"

func lastLineOf(out string) string {
	out = strings.TrimSpace(out)
	return out[strings.LastIndexByte(out, '\n')+1:]
}

func TestARunbookThatIsFalseOrUnfinishedNeverPasses(t *testing.T) {
	sweeps(t)
	for name, fix := range map[string]string{"false-expectation": "lookup-missing=fail-over-records", "unfinished": "stop-from=any"} {
		file := runbookInputs + name + ".scn"
		code, out, diag := command("scenarios", "verify", file, "--allow-known", "--seeds", "1", "--inject", "light", "--json")
		var rep verified
		if err := json.Unmarshal([]byte(out), &rep); err != nil || code != 1 || rep.Known != 0 || len(rep.Problems) != 3 {
			t.Fatalf("%s: exit %d, %v: %s%s", name, code, err, out, diag)
		}
		if p := rep.Problems[0]; len(p.Unmet) != 1 || !slices.Equal(p.PassesWith, []string{fix}) || len(rep.Findings) == 0 {
			t.Errorf("%s: %s", name, out)
		}
	}
}

func TestVerifyNamesTheVariantThatWipedThePartition(t *testing.T) {
	sweeps(t)
	wantOutput(t, "scenarios verify --allow-known "+runbookInputs+"false-expectation.scn", 1, "KNOWN partition-added-at-the-old-source: ")
}

func TestVerifyEndsWithItsVerdict(t *testing.T) {
	sweeps(t)
	for line, want := range map[string]string{
		"F1":                                "holds: 1 run, 0 failed",
		"F1 --leader reference":             "holds: ",
		runbookInputs + "unfinished.scn":    "violated: 22 of 22 runs failed; ",
		"testdata/strict/never-fires.scn":   "unknown: 22 runs, 2 warnings",
		strictInput(t, "never-fires"):       "holds: 1 run, 0 failed, 2 warnings",
		"F1 --allow-known --protocol first": "holds: ",
	} {
		_, out, diag := command(strings.Fields("scenarios verify " + line)...)
		if got := lastLineOf(out); !strings.HasPrefix(got, want) {
			t.Errorf("%s ends with %q, want %q\n%s", line, got, want, diag)
		}
	}
}

func TestVerifyNamesExcusesAndCountsUnexercisedProperties(t *testing.T) {
	wantOutput(t, "scenarios verify E3", 0, "Excused ", "durability", "unclean", " properties (--verbose names them)")
	wantOutput(t, "scenarios verify E3 --verbose", 0, "Not exercised: ", "no-loop, ")
	wantOutput(t, "scenarios verify E3 --json", 0, `{"property":"durability","why":"`, "group-offset")
}

func TestNoLossSeesAReversedCommit(t *testing.T) {
	sweeps(t)
	file := filepath.Join(t.TempDir(), "reversed.scn")
	text := contentOf(t, runbookInputs+"reversed-commit.scn")
	saveAs(t, file, text+"expect no-loss\nexpect reversed B/t=0\n")
	wantOutput(t, "scenarios verify --strict --allow-known --verbose "+file, 1,
		"a transaction of A/t-0 (from offset 0) committed, but aborted by the failover to B", "has 1 transaction of B/t-* as")
}

func TestFaultsOnAWrittenScenarioPointsToInject(t *testing.T) {
	for line, exit := range map[string]int{"run F1 --seed 1": 0, "run F1 F2 --seed 1": 0, "run F1": 2} {
		wantOutput(t, line+" --faults light", exit, "adds no faults to a written scenario", "--inject light")
	}
	if _, _, diag := command("run", "--seed", "1", "--faults", "light", "--protocol", "hardened"); strings.Contains(diag, "--inject") {
		t.Errorf("a generated scenario has its faults, but the output says %s", diag)
	}
}

func TestShippedRunbooks(t *testing.T) {
	sweeps(t)
	wantOutput(t, "scenarios verify --strict --seeds 10 "+shippedRunbooks+"planned-switch.scn "+shippedRunbooks+"drill.scn", 0)
	wantOutput(t, "scenarios verify --strict --seeds 10 "+shippedRunbooks+"exactly-once.scn "+shippedRunbooks+"disaster.scn", 0)
	wantOutput(t, "scenarios verify --strict --seeds 10 "+shippedRunbooks+"migration.scn", 0)
	dead := shippedRunbooks + "dead-source.scn"
	wantOutput(t, "scenarios verify --strict "+dead, 1, "failover-with-dead-source")
	wantOutput(t, "scenarios verify --strict --allow-known --seeds 5 "+dead, 0, "KNOWN failover-with-dead-source")
	for _, name := range []string{"planned-switch", "exactly-once", "dead-source", "drill", "migration"} {
		file := shippedRunbooks + name + ".scn"
		text := contentOf(t, file)
		if _, formatted, _ := command("scenarios", "fmt", file); formatted != text {
			t.Errorf("%s is not formatted:\n%s", name, formatted)
		}
		if !strings.Contains(text, "\nprotocol aligned\n") || !strings.Contains(text, "\nexpect serving ") {
			t.Errorf("%s must use aligned and expect serving", name)
		}
	}
}

// The tools that fork, edit or replay a scenario take no-loss and whole topics like any other statement.
func TestToolsAcceptNoLossAndWholeTopics(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	const head = `scenario mine
protocol hardened
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client p producer on A
mirror m from A to B
expect no-loss
start t in m
produce p A/t-0 1
until hw B/t=1
stop t in m
until writable B/t
`
	saveAs(t, "safe.scn", head)
	saveAs(t, "lossy.scn", head+"produce p A/t-0 2\n")
	for _, line := range []string{"run %s --leader reference", "run %s --seed 1 --inject light", "explore %s --departures 0"} {
		wantOutput(t, strings.Replace(line, "%s", "safe.scn", 1), 0)
		wantOutput(t, strings.Replace(line, "%s", "lossy.scn", 1), 1, "2 records of A/t")
	}
	wantOutput(t, "shrink lossy.scn -o small.scn", 0)
	wantOutput(t, "run small.scn --verbose", 1, "`expect no-loss` is not met")
}

const smallRunbook = `scenario small
protocol aligned
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
client p producer on A
mirror m from A to B
start t in m
produce p A/t-0 2
until same-log A/t B/t
stop t in m
until writable B/t
`

func TestExploreDoesNotPassIfNoRunFinishes(t *testing.T) {
	file := filepath.Join(t.TempDir(), "stalls.scn")
	const wait = "until state B/t-0=PAUSED within 5s"
	saveAs(t, file, smallRunbook+wait+"\nexpect no-loss\n")
	wantOutput(t, "explore --departures 0 "+file, 4, "No explored run gets past", "line 13: "+wait, "unknown: ")
	wantOutput(t, "explore --departures 0 --json "+file, 4, `"never_finished":{"line":13,`)
	saveAs(t, file, smallRunbook+wait+" or-go-on\nexpect no-loss\n")
	wantOutput(t, "explore --departures 0 "+file, 0, "holds: complete")
}

func TestVerifyPrintsIdenticalFailuresOnce(t *testing.T) {
	file := filepath.Join(t.TempDir(), "late.scn")
	saveAs(t, file, smallRunbook+"produce p A/t-0 1\nexpect no-loss\n")
	code, out, diag := command("scenarios", "verify", file, "--seeds", "3")
	once := strings.Count(out, "line 14 was not met") == 1 && strings.Count(out, "reproduce:") == 1
	if code != 1 || !once || !strings.Contains(out, "This failure is in 5 of ") ||
		lastLineOf(out) != "not as expected: 5 of 5 runs failed; 5 with a false expectation or an unfinished step" {
		t.Errorf("exit %d: %s%s", code, out, diag)
	}
	_, out, _ = command("scenarios", "verify", file, "--seeds", "3", "--json")
	var rep verified
	if err := json.Unmarshal([]byte(out), &rep); err != nil || len(rep.Problems) != 5 {
		t.Errorf("%v: %s", err, out)
	}
}

func TestVerifyPrintsTheTableOfAFileThatPasses(t *testing.T) {
	sweeps(t)
	const file = shippedRunbooks + "drill.scn"
	wantOutput(t, "scenarios verify "+file, 0, "Longest unwritable", "The scenario already allows this loss")
	wantOutput(t, "scenarios verify --json "+file, 0, `"result":{"topics":[`)
	if out := commandSays(t, "scenarios verify F4", 0); strings.Contains(out, "Longest unwritable") {
		t.Errorf("a built-in case has a table:\n%s", out)
	}
}
