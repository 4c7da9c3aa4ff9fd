package mirrortest_test

// These tests are the listings of docs/go-testing.md and docs/implementing.md, and a few more examples.
// TestOutsideModule also runs this file in another module.

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/checkers/symptom"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/mirrortest"
)

func TestFailback(t *testing.T) {
	mirrortest.RunFile(t, "testdata/failback.scn")
}

func TestFailbackUnderFaults(t *testing.T) {
	mirrortest.RunFile(t, "testdata/failback.scn", mirrortest.Inject(faults.Light), mirrortest.Seeds(20))
}

func TestGoValues(t *testing.T) {
	tp := format.TP{Cluster: "A", Topic: "t"}
	mirrortest.Run(t, &format.Scenario{
		Clusters: []format.Cluster{{Name: "A", Brokers: 2}},
		Topics:   []format.Topic{{Name: "t", On: "A", Partitions: 1, Replicas: 2}},
		Clients:  []format.Client{{Name: "p", On: "A"}},
		Steps:    []format.Step{{Do: &format.Produce{Client: "p", To: tp, Count: 3}}},
	})
}

func TestBuiltInFailback(t *testing.T) {
	mirrortest.RunNamed(t, "F1", mirrortest.Strict(), mirrortest.Seeds(20))
}

func TestTheFailbackCopiesAgain(t *testing.T) {
	r := mirrortest.RunNamed(t, "epoch-of-the-leader", mirrortest.Protocol("start-stop", "epoch-source=leader"),
		mirrortest.WantViolation("exact-cut"))
	for _, verdict := range r.Verdicts {
		for _, v := range verdict.Violations {
			if v.Detail.Symptom == symptom.MissingRecord {
				t.Errorf("%s has lost offset %d", r.Names.Partition(v.Detail.Partition), v.Detail.Offset)
			}
		}
	}
}

func TestHardenedIsSafe(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := mirrortest.Scenarios(faults.Swarm).Draw(t, "scenario")
		mirrortest.Run(t, s, mirrortest.Protocol("hardened"), mirrortest.AllowKnown())
	})
}

func FuzzHardened(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"), mirrortest.AllowKnown())
}

func FuzzKIPTruncation(f *testing.F) {
	kip := mirrortest.Protocol("hardened",
		"alignment-truncation=lme", "marker=epoch", "producer-ids=keep-and-reset", "absent-replica=fetch-only")
	mirrortest.Fuzz(f, faults.Swarm, kip, mirrortest.AllowKnown(), mirrortest.StartFrom("testdata/failback.scn"))
}

func FuzzFailback(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"), mirrortest.AllowKnown(), mirrortest.StartFrom("testdata/failback.scn"))
}

func TestPrototypeHasNoNewFailure(t *testing.T) {
	mirrortest.Sweep(t, faults.Light, mirrortest.Seeds(10), mirrortest.Protocol("aligned"), mirrortest.AllowKnown())
}

func TestReplicationIsSound(t *testing.T) {
	check := func(l *checkers.Ledger, e *event.Event) error {
		x, ok := typed.Unpack(e).(typed.PartitionChanged)
		if ok && x.Leader != id.None && !x.ISR.Has(x.Leader) {
			return fmt.Errorf("leader %s is not in the ISR", l.Name(x.Leader))
		}
		return nil
	}
	mirrortest.Sweep(t, faults.Light, mirrortest.Seeds(10), mirrortest.Protocol("hardened"),
		mirrortest.Invariant("sound-replication", check))
}

func TestTruncationIsExercised(t *testing.T) {
	removesRecords := func(_ *checkers.Ledger, e *event.Event) bool {
		x, ok := typed.Unpack(e).(typed.Truncated)
		return ok && x.Cause == event.AlignedToLME && x.LogEnd < x.LogEndBefore
	}
	mirrortest.RunFile(t, "testdata/failback.scn", mirrortest.Seeds(20), mirrortest.Sometimes("lme-truncation", removesRecords))
}

func TestOffByOneIsCaught(t *testing.T) {
	mirrortest.CheckRules(t, protocol.Rules{
		TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default + 1 },
	}, mirrortest.WantViolation("log-matching"))
}

func TestOwnLeader(t *testing.T) {
	mirrortest.Sweep(t, faults.Swarm, mirrortest.Seeds(10), mirrortest.Leader(leader.NewKIP),
		mirrortest.Protocol("start-stop"), mirrortest.AllowKnown())
	mirrortest.Sweep(t, faults.Swarm, mirrortest.Seeds(10), mirrortest.Leader(leader.NewReference))
}
