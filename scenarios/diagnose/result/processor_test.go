package result_test

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/inject"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// plannedFailback follows any of the files in which app processes input to output, and has failed over from A to B.
const plannedFailback = `fault heal a0
leave app on A
produce feed B/input-0 2
wait 5s
leave app on B
start input output in ba
until same-log B/input A/input
until same-log B/output A/output
wait 2m
stop input output in ba
until writable A/input
until writable A/output
process app A/input to output
`

const (
	expectation  = "expect exactly-once app\n"
	newPartition = "create-partitions input on B partitions=2\nuntil writable B/input-1\nproduce feed B/input-1 2\n"
)

func counts(r *diagnose.Diagnosis) string {
	p := r.Table().Processors[0]
	return fmt.Sprintf("%d without a result, %d with several, %d without an input", p.NoResult, p.Several, p.NoInput)
}

func warningsOf(r *diagnose.Diagnosis) string { return fmt.Sprint(r.Warnings) }

// Each kind of outcome was seen on the prototype, where a planned failback did not change it either.
func TestWhatAFailoverDoesToAProcessor(t *testing.T) {
	const (
		exact   = "0 without a result, 0 with several, 0 without an input"
		several = "0 without a result, 3 with several, 0 without an input"
		gaps    = "3 without a result, 0 with several, 0 without an input"
		orphans = "0 without a result, 0 with several, 3 without an input"
	)
	for _, c := range []struct{ file, want, failure, cause string }{
		{"closed-and-synced", exact, "", `"processors":[{"name":"app","inputs":8,"no_result":0,"several_results":0,"no_input":0}]`},
		{"exactly-once-duplicates", several, "3 inputs have several results", "(`stop input output in ab`): the offset of app on B was behind"},
		{"stop-under-load", several, "3 inputs have several results", "the offset of app on B was behind"},
		{"frozen-source", several, "3 inputs have several results", "the offset of app on B was behind"},
		{"output-lags", gaps, "3 inputs have no result", "app had committed their results on A, but output lacks them"},
		{"exactly-once-gaps", gaps, "3 inputs have no result", "app had committed their results on A, but output lacks them"},
		{"input-lags", orphans, "3 results have no input", "the inputs that app read are missing from B"},
	} {
		t.Run(c.file, func(t *testing.T) {
			text := read(t, "applications/"+c.file+".scn")
			r := run(t, text)
			wantIn(t, r.Table(), c.cause)
			if r.Violated() != (c.failure != "") || !strings.Contains(fmt.Sprint(r.Failures), c.failure) {
				t.Errorf("failures %v, want %q", r.Failures, c.failure)
			}
			if counts(r) != c.want || r.Table().Lossless() != (c.want == exact) {
				t.Errorf("got %s, want %s", counts(r), c.want)
			}
			back := run(t, strings.Replace(text, expectation, plannedFailback+expectation, 1))
			if production := back.Table().Topics[0].Production; counts(back) != c.want || fmt.Sprint(production) != "[A]" {
				t.Errorf("after a failback to %v: got %s, want %s", production, counts(back), c.want)
			}
		})
	}
}

func TestExactlyOnceFailsIfAnInputIsLeftUnprocessed(t *testing.T) {
	const resume, more = "process app B/input to output\n", "produce feed B/input-0 2\n"
	text := read(t, "applications/closed-and-synced.scn")
	for name, c := range map[string]struct{ steps, cause string }{
		"it is never started there": {more, "app never read this partition on B"},
		"it has left":               {resume + "wait 1s\nleave app on B\n" + more, "app had not processed them on B when the run ended"},
		"it has crashed":            {resume + "wait 1s\nfault crash app for 1s\nwait 2s\n" + more, "app had not processed them on B"},
		"its offset is reset":       {more + "reset-offset app B/input-0 to=11\n" + resume, "app then resumed on B above inputs"},
	} {
		t.Run(name, func(t *testing.T) {
			r := run(t, strings.Replace(text, resume, c.steps, 1))
			wantIn(t, r.Table(), c.cause)
			if !strings.Contains(fmt.Sprint(r.Failures), "2 inputs have no result") {
				t.Errorf("failures: %v", r.Failures)
			}
		})
	}
}

const oneCluster = `scenario s
protocol hardened
cluster A brokers=2
topic input on A partitions=1 replicas=2
topic output on A partitions=1 replicas=2
topic later on A partitions=1 replicas=2 absent
client feed producer on A
client app processor on A
`

func TestAProcessorKeepsExactlyOnceWithinOneCluster(t *testing.T) {
	const start, restart = "process app A/input to output\nproduce feed A/input-0 2\nuntil read app=2\n", "process app A/input to output\n"
	for name, steps := range map[string]string{
		"it crashes in a transaction": "fault crash app for 1s\nwait 2s\n" + restart,
		"it is fenced":                "fault late app by=2s api=EndTxnRequest\nwait 1s\nfault fence-producer app\n",
		"its commit is repeated":      "fault twice app by=1s api=TxnOffsetCommitRequest\n",
		"its coordinator moves":       "elect A/__consumer_offsets-0\nelect A/__consumer_offsets-1\n",
		"it starts while it leaves":   "fault late app by=1s api=EndTxnRequest\nat 1s leave app\nat 1100ms " + restart + "wait 9s\n" + restart,
	} {
		t.Run(name, func(t *testing.T) {
			r := passing(t, oneCluster+start+steps+"produce feed A/input-0 3\n"+expectation+"live\n")
			if p := r.Table().Processors[0]; p.Inputs != 5 || !r.Table().Harmless() {
				t.Errorf("got %+v, want 5 inputs with one result each", p)
			}
		})
	}
}

func TestAnAllowanceWithoutANumberIsNotTooHigh(t *testing.T) {
	const steps = "process app A/input to output\nproduce feed A/input-0 2\nexpect exactly-once app except no-result\n"
	if got := warningsOf(passing(t, oneCluster+steps)); strings.Contains(got, "allows every input") {
		t.Errorf("warnings: %s", got)
	}
}

func TestAProcessorThatIsNotCheckedGetsAWarning(t *testing.T) {
	const start = "process app A/input to output\n"
	unchecked := strings.Replace(read(t, "applications/exactly-once-duplicates.scn"), expectation, "wait 5s\nexpect no-loss\n", 1)
	allowsAll := start + "produce feed A/input-0 2\nexpect exactly-once app except no-result<=2\n"
	for want, text := range map[string]string{
		"allows every input to have no result":                             oneCluster + allowsAll,
		"does not check the results of app: 3 inputs have several results": unchecked,
		"the processor has no input":                                       oneCluster + start + expectation,
		"starts nothing, because later does not exist there":               oneCluster + "process app A/input to later\n",
	} {
		if got := warningsOf(passing(t, text)); !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

func TestAProcessorStopsOnAReadOnlyOutput(t *testing.T) {
	text := read(t, "applications/closed-and-synced.scn")
	text, _, _ = strings.Cut(text, "process app A/input to output\n")
	passing(t, text+"until same-log A/input B/input\nprocess app B/input to output\nwait 5s\nexpect error 4=READ_ONLY_TOPIC\n")
}

func TestACrashedClientGoesOnWithNewRecords(t *testing.T) {
	passing(t, oneCluster+`client r consumer on A
consume r A/input-0
produce feed A/input-0 2
fault crash r for 1s
fault crash feed for 1s
wait 2s
produce feed A/input-0 2
expect no-loss
live read-back
`)
}

// switchedTo returns a planned switch under hardened, in which the steps replace the start of the processor on B.
func switchedTo(t *testing.T, steps string, edits ...string) string {
	t.Helper()
	edits = append(edits, "protocol aligned", "protocol hardened", "process app B/input to output\n", steps)
	return strings.NewReplacer(edits...).Replace(read(t, "applications/closed-and-synced.scn"))
}

func TestResultsMustBeWhereTheProcessorEnds(t *testing.T) {
	const resume = "process app B/input to output\n"
	onlyInput := []string{"stop input output", "stop input", "until writable B/output\n", ""}
	for name, c := range map[string]struct{ text, failure, cause string }{
		"the output is deleted": {switchedTo(t, resume+"wait 1s\ndelete-topics output on B\n"), "8 inputs have no result", "output lacks them"},
		"the output is another topic": {
			switchedTo(t, resume, append(onlyInput, "start input output", "start input", "until same-log A/output B/output\n", "",
				"client feed", "topic output on B partitions=1 replicas=1\nclient feed")...),
			"8 inputs have no result", "output lacks them",
		},
		"the output is read-only": {
			switchedTo(t, resume+"produce feed B/input-0 2\n", onlyInput...), "2 inputs have no result", "stopped on B with READ_ONLY_TOPIC",
		},
		"a new partition is skipped": {
			switchedTo(t, newPartition+"reset-offset app B/input-1 to=3\n"+resume),
			"2 inputs have no result", "resumed on B above inputs",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := run(t, c.text)
			wantIn(t, r.Table(), c.cause)
			if !strings.Contains(fmt.Sprint(r.Failures), c.failure) {
				t.Errorf("failures %v, want %q", r.Failures, c.failure)
			}
		})
	}
}

func TestInputsThatAreDeletedUnreadHaveNoResult(t *testing.T) {
	const more, remove = "produce feed B/input-0 2\n", "delete-records B/input-0\n"
	for _, steps := range []string{
		more + remove,
		more + "reset-offset app B/input-0 to=11\nprocess app B/input to output\nwait 1s\n" + remove,
		newPartition + "delete-records B/input-1\n",
	} {
		if r := run(t, switchedTo(t, steps)); !strings.Contains(fmt.Sprint(r.Failures), "2 inputs have no result") {
			t.Errorf("%q: failures %v", steps, r.Failures)
		}
	}
}

func TestInputsOfACommitInDoubtCannotBeJudged(t *testing.T) {
	const steps = `setting transaction-timeout=1h
process app A/input to output
wait 1s
fault drop app api=EndTxnRequest
produce feed A/input-0 1
wait 1s
fault crash app
`
	text := oneCluster + steps + expectation
	if got := warningsOf(run(t, text)); !strings.Contains(got, "cannot judge 1 input, because the outcome of a commit is unknown") {
		t.Errorf("warnings: %s", got)
	}
}

func TestAnAllowanceOfExactlyOnceCoversOnlyItsOwnFault(t *testing.T) {
	for _, c := range []struct {
		file, allowance string
		holds           bool
	}{
		{"frozen-source", "several<=3", true},
		{"frozen-source", "several<=2", false},
		{"frozen-source", "no-result<=3 no-input<=3", false},
		{"output-lags", "no-result<=3", true},
		{"output-lags", "several<=3 no-input<=3", false},
		{"input-lags", "no-input<=3", true},
		{"input-lags", "no-result<=3 several<=3", false},
		{"frozen-source", "several", true},
		{"frozen-source", "no-result several<=2 no-input", false},
		{"output-lags", "no-result", true},
		{"output-lags", "several no-input", false},
		{"input-lags", "no-input", true},
		{"input-lags", "no-result several", false},
	} {
		text := strings.Replace(read(t, "applications/"+c.file+".scn"), expectation, "expect exactly-once app except "+c.allowance+"\n", 1)
		if r := run(t, text); r.Violated() == c.holds || r.Table().Lossless() {
			t.Errorf("%s with %s: failures %v", c.file, c.allowance, r.Failures)
		}
	}
}

func TestASecondProcessorOfTheSameWorkGetsAWarningExceptInADrill(t *testing.T) {
	const second, warning = "process other B/input to output\nwait 1s\n", "does not count the results that other writes"
	declared := []string{"client feed", "client other processor on B\nclient feed"}
	if got := warningsOf(passing(t, switchedTo(t, second, declared...))); !strings.Contains(got, warning) {
		t.Errorf("no %q in %s", warning, got)
	}
	drill := second + "leave other\nstart input output in ab\nuntil same-log A/output B/output\nexpect no-loss except discarded B/output<=8\n"
	if r := passing(t, switchedTo(t, drill, declared...)); strings.Contains(warningsOf(r), "other") {
		t.Errorf("warnings: %s", warningsOf(r))
	}
}

func TestOnlyTheRunbookIsBlamedForAnOldMember(t *testing.T) {
	testenv.Long(t)
	const steps = `scenario dead-source
protocol hardened
cluster A brokers=3
cluster B brokers=3
topic input on A partitions=3 replicas=3
topic output on A partitions=1 replicas=3
client feed producer on A
client app processor on A
mirror ab from A to B
start * in ab
process app A/input to output
produce feed A/input-0 4
wait 2m
fault crash A
wait 1m
stop * in ab
until writable B/*
process app B/input to output
wait 1s
`
	const rejoined = "the old member of app rejoined on A"
	if got := warningsOf(passing(t, steps+"fault heal A\nwait 1m\n"+expectation)); !strings.Contains(got, rejoined) {
		t.Errorf("the runbook restarts the source: warnings %s", got)
	}
	s, err := testcase.Parse("test.scn", []byte(steps+expectation))
	if err != nil {
		t.Fatal(err)
	}
	for seed := range uint64(4) {
		faulty, err := inject.Faults(s, seed, faults.Light)
		if err != nil {
			t.Fatal(err)
		}
		r, err := diagnose.Run(faulty, runner.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := warningsOf(r); strings.Contains(got, rejoined) {
			t.Errorf("seed %d restarts the source: warnings %s", seed, got)
		}
	}
}

func TestAnAllowanceCanNameAProcessorsOutput(t *testing.T) {
	const allowances = "expect exactly-once app except no-result<=3\nexpect no-loss except lost A/output<=3\n"
	text := strings.Replace(read(t, "applications/output-lags.scn"), expectation, allowances, 1)
	if got := warningsOf(passing(t, text)); strings.Contains(got, "cannot exceed") {
		t.Errorf("warnings %s", got)
	}
}

// East compacts three of four new results, which all have one key, and then dies.
const compactedResults = `scenario s
protocol hardened
setting failure-attempts=3
cluster east brokers=1
cluster west brokers=1
topic input on east partitions=1 replicas=1 retention.ms=-1
topic state on east partitions=1 replicas=1 cleanup.policy=compact,delete
client feed producer on east
client app processor on east
mirror m from east to west
start * in m
process app east/input to state
produce feed east/input-0 2
wait 2m
OBSTACLE
wait 2s
produce feed east/input-0 4
wait 10m
fault crash east
fault crash app for 1s
stop * in m
until writable west/*
wait 2s
process app west/input to state
wait 5s
`

func TestAResultThatIsLostSupersedesNothing(t *testing.T) {
	for obstacle, want := range map[string]string{
		"fault cut east>west": "0 without a result, 0 with several, 0 without an input",
		"pause state in m":    "4 without a result, 0 with several, 0 without an input",
	} {
		for _, stay := range []string{"", "wait 9d\n"} {
			r := run(t, strings.Replace(compactedResults, "OBSTACLE", obstacle, 1)+stay)
			if lost := r.Table().Topics[1].Lost; counts(r) != want || lost != 4 {
				t.Errorf("%s, %q: %s, and %d results lost", obstacle, stay, counts(r), lost)
			}
		}
	}
}
