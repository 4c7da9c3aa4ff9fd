package mirrortest_test

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/mirrortest"
)

// t stands in for the *testing.T that examples do not have.
var t exampleT

type exampleT struct{}

func (exampleT) Helper()                           {}
func (exampleT) Name() string                      { return "Example" }
func (exampleT) Logf(string, ...any)               {}
func (exampleT) Fatalf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }

func ExampleRun() {
	s := generate.Generate(7, faults.Light)
	fmt.Println(mirrortest.Run(t, s, mirrortest.Protocol("hardened")).Verdict())
	// Output: holds
}

func ExampleRunFile() {
	fmt.Println(mirrortest.RunFile(t, "testdata/failback.scn").Verdict())
	// Output: holds
}

func ExampleRunNamed() {
	fmt.Println(mirrortest.RunNamed(t, "F1", mirrortest.Strict()).Verdict())
	// Output: holds
}

func ExampleRunText() {
	result := mirrortest.RunText(t, `scenario write
		cluster A brokers=2
		topic t on A partitions=1 replicas=2
		client p producer on A
		produce p A/t-0 3
		expect hw A/t-0=3`)
	fmt.Println(result.Verdict())
	// Output: holds
}

func ExampleSweep() {
	mirrortest.Sweep(t, faults.Light, mirrortest.SeedRange(1000, 3), mirrortest.Protocol("hardened"))
	fmt.Println("no violation")
	// Output: no violation
}

func ExampleScenarios() {
	s := mirrortest.Scenarios(faults.Swarm).Example(1) // within rapid.Check, use Draw
	fmt.Println(mirrortest.Run(t, s, mirrortest.Protocol("hardened")).Verdict())
	// Output: holds
}

// A failback truncates the old source, so logs are not append-only.
func ExampleInvariant() {
	truncated := func(_ *checkers.Ledger, e *event.Event) error {
		if x, ok := typed.Unpack(e).(typed.Truncated); ok && x.LogEnd < x.LogEndBefore {
			return fmt.Errorf("%d records removed", x.LogEndBefore-x.LogEnd)
		}
		return nil
	}
	result := mirrortest.RunNamed(t, "F1", mirrortest.Invariant("append-only", truncated), mirrortest.WantViolation("append-only"))
	fmt.Println(result.ViolatedProperties())
	// Output: [append-only]
}

// A truncation rule that is off by one removes a record that both clusters share.
func ExampleRules() {
	rules := protocol.Rules{
		TruncationOffset: func(in protocol.TruncationInput) int64 { return in.LastMirroredOffset - 1 },
	}
	result := mirrortest.RunFile(t, "testdata/failback.scn", mirrortest.Protocol("hardened"), mirrortest.Rules(rules),
		mirrortest.WantViolation("exact-cut"))
	fmt.Println(result.ViolatedProperties())
	// Output: [exact-cut clean-switch]
}

// The reference leader stands in for a machine of your own.
func ExampleLeader() {
	result := mirrortest.RunFile(t, "testdata/failback.scn", mirrortest.Leader(leader.NewReference), mirrortest.Seeds(5))
	fmt.Println(result.Verdict())
	// Output: holds
}
