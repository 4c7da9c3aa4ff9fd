package main

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/shrink"
)

func TestTheSearchCommandsTakeTheRunThatFails(t *testing.T) {
	sweeps(t)
	for name, c := range map[string]struct {
		file string
		line string // that keeps the failure in the minimized file
		harm string // in the sentence of each command
	}{
		"a loss":             {lossyRunbook, "expect no-loss", "written to the old source after the failover"},
		"only under seeds":   {unluckyRunbook, "expect read-again billing west/*=0", "records of west/* again"},
		"harm with no count": {pausedRunbook, "expect no-harm partition-paused", "ends PAUSED"},
		"wrong results":      {reprocessedInputs, "expect exactly-once app", "several results"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			failing, small := outcomeOf(t, "run "+c.file, 1).Reproduce, t.TempDir()+"/small.scn"
			shrunk := commandJSON[shrunkReport](t, "shrink", c.file, "-o", small)
			if !strings.Contains(shrunk.Scenario, "\n"+c.line+"\n") || !strings.Contains(oneLine(shrunk.Scenario), "Found by: "+failing) ||
				!strings.Contains(shrunk.Sentence, c.harm) {
				t.Errorf("want %q, %q and %q in\n%s", c.line, failing, c.harm, shrunk.Scenario)
			}
			wantLastLine(t, "run "+small, 1, "not as expected: ")

			explained := commandJSON[explainReport](t, "explain", c.file, "--runs", "5")
			if explained.Reproduce != failing || !strings.Contains(explained.Failures[0].Original, c.harm) {
				t.Errorf("explain takes %s: %+v", explained.Reproduce, explained.Failures[0])
			}
			if doom := commandJSON[shrink.DoomReport](t, "doom", c.file, "--runs", "2"); doom.Reproduce != failing {
				t.Errorf("doom takes %s, want %s", doom.Reproduce, failing)
			}
		})
	}
}

func TestTheSearchCommandsRefuseARunbookThatDoesNotFail(t *testing.T) {
	for _, name := range []string{"explain ", "shrink ", "doom "} {
		wantExit(t, exitBadInput, name+unluckyRunbook+" --seed 0", "does not fail")
		wantExit(t, exitBadInput, name+unluckyRunbook+" --seeds 0", "does not fail")
		wantExit(t, exitBadInput, name+runbookFile(t, smallRunbook), "does not fail")
	}
}

func TestTheSearchCommandsTakeTheFlagsOfAReproduceLine(t *testing.T) {
	sweeps(t)
	for _, file := range []string{lossyRunbook, unluckyRunbook} {
		failing := outcomeOf(t, "run "+file, 1).Reproduce
		args := strings.Fields(strings.Replace(failing, "mirrorsim run", "doom --runs 2", 1))
		if got := commandJSON[shrink.DoomReport](t, args...).Reproduce; got != failing {
			t.Errorf("doom takes %s, want %s", got, failing)
		}
	}
}
