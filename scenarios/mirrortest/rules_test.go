package mirrortest

import (
	"regexp"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	view "mirrorsim/scenarios/report"
)

var neverTruncate = protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Log.End() }}

// The options are those of TestFailback and TestFailbackUnderFaults.
func TestGuidesFirstTestsNeedLMETruncation(t *testing.T) {
	for name, option := range map[string]Option{"no faults": nil, "faults": Inject(faults.Light)} {
		t.Run(name, func(t *testing.T) {
			RunFile(t, failback, option, Seeds(20), Rules(neverTruncate), WantViolation("log-matching"))
		})
	}
}

func TestCheckRulesFindsAMaskedMistake(t *testing.T) {
	testenv.Long(t)
	RunFile(t, failback, Protocol("hardened"), Rules(neverTruncate))
	report := failureOf(t, func(r *recorder) { CheckRules(r, neverTruncate) })
	if strings.Contains(report, "mirrorsim run") || !strings.Contains(report, "go test") {
		t.Errorf("want only the go test command:\n%s", report)
	}
	_, violation, _ := strings.Cut(report, "VIOLATED ")
	property, _, _ := strings.Cut(violation, " (")
	Run(t, saved(t, report), Rules(neverTruncate), WantViolation(property))
}

func TestCheckRulesPassesRightRulesAndLogsTheirInputs(t *testing.T) {
	testenv.Long(t)
	r := &recorder{TB: t}
	CheckRules(r, protocol.Rules{
		LastMirroredEpoch: func(in protocol.StopInput) int32 { return in.Log.LastBatchEpoch() },
		TruncationOffset:  func(in protocol.TruncationInput) int64 { return in.Default },
		BumpEpoch:         func(in protocol.StopInput) int32 { return in.Default + 10 },
	}, Seeds(10))
	wantAll(t, r.log.String(), "With the safeguards of first: ", " built-in and 10 generated scenarios",
		"Without them (", "No broker runs first")
	if lines := regexp.MustCompile(`(?m)^\w+: [1-9]\d* calls with Default `).FindAllString(r.log.String(), -1); len(lines) != 6 {
		t.Errorf("want a line for each rule in each pass:\n%s", &r.log)
	}
}

// With its safeguards hardened offers the log end as the default, and clamps anything above it.
func TestCheckRulesExercisesTruncationUnderHardened(t *testing.T) {
	testenv.Long(t)
	offByOne := protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default + 1 }}
	CheckRules(t, offByOne, Protocol("hardened"), Seeds(1), WantViolation("log-matching"))
	CheckRules(t, neverTruncate, Protocol("hardened"), Seeds(1), WantViolation("convergence"))
}

func TestCheckRulesCatchesWrongEpochs(t *testing.T) {
	testenv.Long(t)
	CheckRules(t, protocol.Rules{BumpEpoch: func(in protocol.StopInput) int32 { return in.LeaderEpoch + 1 }}, WantViolation("era-boundary"))
	CheckRules(t, protocol.Rules{LastMirroredEpoch: func(in protocol.StopInput) int32 { return in.Log.LatestEpoch() }},
		WantViolation("position-durable"))
}

func TestFailureShowsTheRulesCalls(t *testing.T) {
	testenv.Long(t)
	options := []Option{Rules(neverTruncate), Protocol("start-stop", "divergence=ignore")}
	report := failureOf(t, func(r *recorder) { RunNamed(r, "F4", options...) })
	call := regexp.MustCompile(`a\d leader +t-0 rule TruncationOffset returns [1-9], the default is \d; input: LastMirroredEpoch=`)
	if !call.MatchString(report) || !strings.Contains(report, "Key events for t-0") || strings.Contains(report, "FetchRequest") {
		t.Errorf("want the rule's call and the key events, and no messages:\n%s", report)
	}
	report = failureOf(t, func(r *recorder) {
		RunNamed(r, "F4", append(options, Inspect(view.View{Trace: true, At: "violation"}))...)
	})
	if !call.MatchString(report) || !strings.Contains(report, "FetchRequest") || !strings.Contains(report, "epoch cache   ") {
		t.Errorf("want the rule's call, the messages and the state:\n%s", report)
	}
}
