package failing

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/mirrortest"
)

var broken = flag.Bool("broken", false, "make TestOwnFlag fail")

var (
	aligned = mirrortest.Protocol("aligned")
	first   = mirrortest.Protocol("first")
	wipe    = mirrortest.Rules(protocol.Rules{TruncationOffset: func(protocol.TruncationInput) int64 { return 0 }})
	noCrash = mirrortest.Invariant("no-crash", func(_ *checkers.Ledger, e *event.Event) error {
		if e.Kind == event.Crashed {
			return errors.New("a node crashed")
		}
		return nil
	})
)

const (
	crash = "scenario crash\ncluster A brokers=2\nfault crash a1\n"
	unmet = "scenario unmet\ncluster A brokers=3\ntopic t on A partitions=1 replicas=3\nclient p producer on A\n" +
		"produce p A/t-0 3\nwait 5s\nexpect leo A/t-0=4\n"
)

func write(t *testing.T, path, text string) string {
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestWrittenFile(t *testing.T) { mirrortest.RunFile(t, write(t, "it's unmet.scn", unmet)) }

func TestWrittenTemporaryFile(t *testing.T) {
	mirrortest.RunFile(t, write(t, filepath.Join(t.TempDir(), "unmet.scn"), unmet))
}

func TestWrittenNamed(t *testing.T) { mirrortest.RunNamed(t, "abort-that-failed", aligned) }

func TestWrittenValue(t *testing.T) {
	file, _ := findings.Find("two-way-patterns")
	s, _ := file.Scenario()
	mirrortest.Run(t, s, aligned)
}

func TestSearchSweep(t *testing.T) {
	mirrortest.Sweep(t, faults.Light, mirrortest.Protocol("hardened", "divergence=ignore", "marker=none"))
}

func TestSearchAllowKnown(t *testing.T) {
	mirrortest.RunNamed(t, "F1", mirrortest.Protocol("aligned", "epoch-source=leader"), mirrortest.AllowKnown())
}

func TestCustomOddNames(t *testing.T) {
	for _, name := range []string{"", "a b", "a b", "a/b//c", `it's "$HOME" \ *`, "(x|y [z", "é\x00\n"} {
		t.Run(name, func(t *testing.T) { mirrortest.RunText(t, crash, noCrash) })
	}
}

// The first two calls must not fail when -run selects a seed of the third.
func TestCustomAfterOtherSeeds(t *testing.T) {
	mirrortest.Sweep(t, faults.Light, noCrash, mirrortest.WantViolation("no-crash"))
	mirrortest.RunNamed(t, "F1", mirrortest.Strict(), mirrortest.Seeds(2))
	mirrortest.RunNamed(t, "F1", mirrortest.Inject(faults.Light), noCrash)
}

func TestCustomRule(t *testing.T) { mirrortest.RunNamed(t, "F1", wipe) }

func TestCustomRapid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		mirrortest.Run(t, mirrortest.Scenarios(faults.Light).Draw(t, "scenario"), first, noCrash)
	})
}

// eager admits producers in every state.
type eager struct{ leader.Machine }

func (m eager) Clone() leader.Machine { return eager{m.Machine.Clone()} }

func (m eager) Step(in leader.Input) leader.Output {
	out := m.Machine.Step(in)
	out.Access.Produce = true
	return out
}

func TestCustomLeader(t *testing.T) {
	mirrortest.Sweep(t, faults.Light, mirrortest.Leader(func(r kip1279.Revision) leader.Machine { return eager{leader.NewReference(r)} }))
}

func TestOwnFlag(t *testing.T) {
	if *broken {
		mirrortest.RunText(t, crash, noCrash)
	}
}

func BenchmarkCustom(b *testing.B) { mirrortest.RunText(b, crash, noCrash) }

// TestKilledWhileMinimizing ends the process as a timeout does, without flushing the test's log.
func TestKilledWhileMinimizing(t *testing.T) {
	violated := false
	s, _ := format.Parse("crash", []byte(crash))
	mirrortest.Run(t, s, mirrortest.Invariant("no-crash", func(_ *checkers.Ledger, e *event.Event) error {
		if violated {
			os.Exit(2)
		}
		if violated = e.Kind == event.Crashed; violated {
			return errors.New("a node crashed")
		}
		return nil
	}))
}
