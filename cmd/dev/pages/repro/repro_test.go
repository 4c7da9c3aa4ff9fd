package repro

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

// edited parses a finding after replacing each old text by the new one that follows it.
func edited(t *testing.T, name string, oldNew ...string) *format.Scenario {
	t.Helper()
	file, err := findings.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := catalogue.File{Path: file.Path, Source: []byte(strings.NewReplacer(oldNew...).Replace(string(file.Source)))}.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func stepsOf(t *testing.T, name string, oldNew ...string) *Steps {
	t.Helper()
	steps, err := Of(edited(t, name, oldNew...))
	if err != nil {
		t.Fatal(err)
	}
	return steps
}

// recordedSteps is stepsOf for any finding, even one without a scenario.
func recordedSteps(t *testing.T, name string) *Steps {
	t.Helper()
	if _, ok := unmodelled[name]; !ok {
		return stepsOf(t, name)
	}
	steps, err := Of(&format.Scenario{Name: name})
	if err != nil {
		t.Fatal(err)
	}
	return steps
}

func TestRecordingsAreCurrent(t *testing.T) {
	testenv.Long(t)
	files, err := recordings.ReadDir("recorded")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(file.Name(), ".txt")
		if _, err := recordedSteps(t, name).Recording(name); err != nil {
			t.Error(err)
		}
	}
}

func TestRecordingMustShowTheFlaw(t *testing.T) {
	const name = "cut-into-a-gap"
	steps := stepsOf(t, name)
	text, err := recordings.ReadFile(recordingPath(name))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, changed, want string }{
		{"\nr3\n", "\nr3\nr4\n", "with the flaw it would be"},
		{"\nResult:\n", "\ngave up waiting for STOPPED\nResult:\n", "did not complete"},
		{"\nResult:\n", "\n", "did not complete"},
		{"\nResult:\n", "\nError: Could not find or load main class kafka.admin.ConfigCommand\nResult:\n", "a step failed"},
	} {
		_, err := steps.parseRecording(strings.Replace(string(text), c.old, c.changed, 1))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %q: got %v, want %s", c.changed, err, c.want)
		}
	}
	if _, err := stepsOf(t, name, "3 key=4", "4 key=4").Recording(name); err == nil || !strings.Contains(err.Error(), "have changed") {
		t.Errorf("with another step: got %v", err)
	}
}

func TestEveryRunOfARecordingCounts(t *testing.T) {
	const name = "cut-into-a-gap"
	steps := stepsOf(t, name)
	text, err := recordings.ReadFile(recordingPath(name))
	if err != nil {
		t.Fatal(err)
	}
	flawed := steps.header() + strings.Split(string(text), steps.header())[1]
	fixed := strings.Replace(flawed, "\nr3\n", "\nr3\nr4\nr5\n", 1)
	if r, err := steps.parseRecording(flawed + fixed + flawed); err != nil || r.Runs != 3 || r.Flawed != 2 {
		t.Errorf("got %+v, %v; want two flawed runs of three", r, err)
	}
	for second, want := range map[string]string{
		strings.Replace(flawed, "\nr3\n", "\n", 1):              "run 2: the result is",
		strings.ReplaceAll(flawed, "commitId: ", "commitId: x"): "run 2: it ran on x",
	} {
		if _, err := steps.parseRecording(flawed + second); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestResultsComeFromTheModel(t *testing.T) {
	steps := stepsOf(t, "cut-into-a-gap", "3 key=4", "4 key=3")
	got := []string{steps.Expected, steps.Actual}
	want := []string{"the consumer of t-0 on A prints `r1`, `r2`, `r3`, `r4`, `r5`", "the consumer of t-0 on A prints `r1`, `r2`"}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestStepsWithoutACommandAreRefused(t *testing.T) {
	for _, c := range []struct{ finding, old, changed, want string }{
		{"failover-with-dead-source", "fault crash a0", "fault pause a0", "fault pause a0: the supported faults"},
		{"failover-with-dead-source", "stop t in m", "at 30s stop t in m", "do not overlap"},
		{"failover-with-dead-source", "A/t-0 1", "A/t-0 1 acks=1", "acks="},
		{"failover-with-dead-source", "wait 5s", "delete-topics t on A", "delete-topics t on A: no command"},
		{"failover-with-dead-source", "replicas=1", "replicas=1 unclean", "a topic can have only"},
		{"failover-with-dead-source", "fault crash a0\n", "", "no command shows the flaw"},
		{"failover-with-dead-source", "fault crash a0", "fault cut A>B", "idle destination"},
		{"abort-that-failed", "A/t-0 1", "A/t-0 3", "no tool leaves such a transaction open"},
	} {
		_, err := Of(edited(t, c.finding, c.old, c.changed))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q in place of %q: got %v, want %s", c.changed, c.old, err, c.want)
		}
	}
}

// Every finding is either refused or gives a block that bash can parse.
func TestEveryBlockParses(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil || testing.Short() {
		t.Skip("needs bash, and runs the model for every finding")
	}
	for _, file := range findings.All() {
		s := edited(t, file.Name)
		if s.Finding.Cause != "" {
			continue
		}
		steps, err := Of(s)
		if err != nil {
			t.Log(err)
			continue
		}
		bash := exec.Command("bash", "-n")
		bash.Stdin = strings.NewReader(Preamble + steps.Block)
		if out, err := bash.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", file.Name, err, out)
		}
	}
}

func TestConsumerOfAWholeTopic(t *testing.T) {
	for client, want := range map[string]string{
		"consumer": "--topic t --from-beginning --timeout-ms",
		"group":    "--topic t --group r --from-beginning --timeout-ms",
	} {
		steps := stepsOf(t, "failover-with-dead-source", "partitions=1", "partitions=2",
			"mirror m from", "client r "+client+" on B\nmirror m from", "stop t in m\n", "stop t in m\nconsume r B/t\n")
		if !strings.Contains(steps.Block, want) || strings.Contains(steps.Expected, "t--1") {
			t.Errorf("no %q in\n%s\n%s", want, steps.Block, steps.Expected)
		}
	}
}

func TestTopicIsCreatedWithItsConfigs(t *testing.T) {
	steps := stepsOf(t, "failover-with-dead-source", "replicas=1", "replicas=1 segment.ms=60000",
		"wait 5s", "config t on A cleanup.policy=delete,compact")
	for _, want := range []string{"--config segment.ms=60000", "cleanup.policy=[delete,compact]"} {
		if !strings.Contains(steps.Block, want) {
			t.Errorf("no %q in\n%s", want, steps.Block)
		}
	}
}
