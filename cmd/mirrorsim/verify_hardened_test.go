package main

import (
	"strings"
	"testing"
)

// docs/properties.md describes these failures of hardened, and says which of them --allow-known reports as new.
func TestRareSwarmFailuresOfHardened(t *testing.T) {
	sweeps(t)
	for _, c := range []struct {
		name     string
		exit     int      // with --allow-known
		want     []string // in the output of that run
		old, new string   // an edit that makes the scenario pass
	}{
		{"partitions-copy-configs-from-two-brokers", 0, []string{"KNOWN migration-sync-overtaken"}, "at 70s fault stale a0 for 5s\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := "testdata/hardened/" + c.name + ".scn"
			wantOutput(t, "run --allow-known "+file, c.exit, c.want...)
			wantOutput(t, "run "+runbookFile(t, strings.Replace(contentOf(t, file), c.old, c.new, 1)), 0)
		})
	}
}

func TestVerifyPrintsTheWaitsThatALivenessPhaseAccepts(t *testing.T) {
	wantOutput(t, "scenarios verify --seeds 1 ../../scenarios/corpus/processor-stays-with-a-deposed-coordinator.scn", 0,
		"KNOWN LIMITATION consumer-progress", "b0 still answers clients")
}

func TestRareSwarmRunsThatMustNotBeReported(t *testing.T) {
	wantOutput(t, "run testdata/hardened/last-replica-without-elr.scn", 0, "Excused electable-complete (outside the fault model)")
	wantOutput(t, "run testdata/hardened/stop-after-the-state-was-erased.scn", 0, "consumer-progress (outside the fault model)")
	for _, name := range []string{
		"gap-refilled-behind-a-read", "key-written-after-its-removal",
		"unclean-election-after-a-deletion", "lme-of-a-shorter-log", "transaction-record-comes-back", "deposed-leader-mirrors-on",
		"write-expires-in-flight", "newer-value-lost-after-a-failover", "state-read-after-a-power-loss",
		"offset-after-compacted-records",
	} {
		wantOutput(t, "run testdata/hardened/"+name+".scn", 0, "holds: ")
	}
}
