package failing

import (
	"errors"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/mirrortest"
)

// These targets are run with a small bound on work.

var (
	oneSeed     = mirrortest.Seeds(1)
	fromEndless = mirrortest.StartFrom("endless.scn")
	fromTiny    = mirrortest.StartFrom("tiny.scn")
)

// FuzzOneSeed has two starting inputs, of which only the seed reaches the bound.
func FuzzOneSeed(f *testing.F) { mirrortest.Fuzz(f, faults.Swarm, hardened, fromTiny, oneSeed) }

func FuzzSeeds(f *testing.F) { mirrortest.Fuzz(f, faults.Swarm, hardened, mirrortest.AllowKnown()) }

// FuzzSlowSeed is FuzzOneSeed with a worker that postpones the seed.
func FuzzSlowSeed(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, hardened, fromTiny, oneSeed, slowInWorker(2))
}

func FuzzStrict(f *testing.F) { mirrortest.Fuzz(f, faults.Swarm, hardened, mirrortest.Strict()) }

func FuzzViolatedAtOnce(f *testing.F) {
	never := mirrortest.Invariant("never", func(*checkers.Ledger, *event.Event) error { return errors.New("it happened") })
	mirrortest.Fuzz(f, faults.Swarm, hardened, never, mirrortest.AllowKnown())
}

func FuzzEndless(f *testing.F) { mirrortest.Fuzz(f, faults.None, hardened, fromEndless) }

func FuzzEndlessAligned(f *testing.F) { mirrortest.Fuzz(f, faults.None, aligned, fromEndless) }

func FuzzEndlessKnown(f *testing.F) {
	mirrortest.Fuzz(f, faults.None, aligned, fromEndless, mirrortest.AllowKnown())
}

func TestEndless(t *testing.T) { mirrortest.RunFile(t, "endless.scn", hardened) }

func TestEndlessStrict(t *testing.T) {
	mirrortest.RunFile(t, "endless.scn", hardened, mirrortest.Strict())
}

func TestOneSeed(t *testing.T) { mirrortest.Sweep(t, faults.Swarm, hardened, oneSeed) }

func FuzzOnlySeed(f *testing.F) { mirrortest.Fuzz(f, faults.Swarm, hardened, oneSeed) }

var defaultRules = mirrortest.Rules(protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default }})

func FuzzRightRules(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, hardened, fromTiny, oneSeed, defaultRules)
}

func FuzzRightLeader(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, fromTiny, oneSeed, mirrortest.Leader(leader.NewReference))
}

// FuzzLargeBump has a valid rule with which the condition of bump.scn never holds.
func FuzzLargeBump(f *testing.F) {
	large := mirrortest.Rules(protocol.Rules{BumpEpoch: func(in protocol.StopInput) int32 { return in.Default + 100 }})
	mirrortest.Fuzz(f, faults.None, mirrortest.StartFrom("bump.scn"), large)
}

func TestRerun(t *testing.T) { mirrortest.RunFile(t, "rerun.scn", mirrortest.AllowKnown()) }

var (
	fromRerun  = mirrortest.StartFrom("rerun.scn")
	stopAtOnce = mirrortest.Protocol("aligned", "failed-stop=at-once")
)

func FuzzRerun(f *testing.F) {
	mirrortest.Fuzz(f, faults.None, stopAtOnce, fromRerun, mirrortest.AllowKnown())
}

func FuzzRerunWithRules(f *testing.F) {
	mirrortest.Fuzz(f, faults.None, stopAtOnce, fromRerun, mirrortest.AllowKnown(), defaultRules)
}
