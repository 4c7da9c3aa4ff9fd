package mirrortest

import (
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/internal/testenv"
)

var neverTruncate = protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Log.End() }}

func TestCheckRulesFindsAMaskedMistake(t *testing.T) {
	testenv.Long(t)
	RunFile(t, failback, Rules(neverTruncate))
	report := failureOf(t, func(r *recorder) { CheckRules(r, neverTruncate) })
	if strings.Contains(report, "mirrorsim run") || !strings.Contains(report, "go test") {
		t.Errorf("want only the go test command:\n%s", report)
	}
	property, _, _ := strings.Cut(report, " (")
	Run(t, saved(t, report), Rules(neverTruncate), WantViolation(property))
}

func TestCheckRulesTellsRightFromWrong(t *testing.T) {
	testenv.Long(t)
	CheckRules(t, protocol.Rules{
		LastMirroredEpoch: func(in protocol.StopInput) int32 { return in.Log.LastBatchEpoch() },
		TruncationOffset:  func(in protocol.TruncationInput) int64 { return in.Default },
		BumpEpoch:         func(in protocol.StopInput) int32 { return in.Default + 10 },
	})
	CheckRules(t, protocol.Rules{BumpEpoch: func(in protocol.StopInput) int32 { return in.LeaderEpoch + 1 }}, WantViolation("era-boundary"))
	CheckRules(t, protocol.Rules{LastMirroredEpoch: func(in protocol.StopInput) int32 { return in.Log.LatestEpoch() }},
		WantViolation("position-durable"))
	CheckRules(t, neverTruncate, Protocol("hardened"), WantViolation("convergence"))
}
