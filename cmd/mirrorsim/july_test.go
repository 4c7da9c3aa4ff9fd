package main

import (
	"path/filepath"
	"strings"
	"testing"
)

// julyInputs is the directory of resultInputs with the runbooks about steps and workarounds that fail on the July 2026 prototype.
const julyInputs = "july/"

const (
	anyISRNote  = "Left the ISR of __mirror_state"
	pausedNote  = "Stopped while PAUSED: "
	deletedNote = "Promoted by a mirror that was then deleted: "
	anyNote     = pausedNote + "|" + deletedNote + "|" + anyISRNote + "|Promoted by one mirror|After a failover, the scenario"
)

func TestOtherRevisionsSayNothingOfTheJulyBuild(t *testing.T) {
	sweeps(t)
	for _, revision := range []string{"add-remove --set start-topic=create", "start-stop", "first", "hardened"} {
		for _, name := range []string{"pattern-stop-in-failed", "paused-stop-by-name", "delete-mirror-then-write"} {
			file := resultInputs + julyInputs + name + ".scn"
			line := "scenarios verify --seeds 0 --set stop-from=mirroring-or-paused --protocol " + revision + " " + file
			if code, out, diag := command(strings.Fields(line)...); code > 1 || strings.Contains(out+diag, "July") {
				t.Errorf("%s: exit %d\n%s%s", line, code, out, diag)
			}
		}
	}
}

func TestEachReportHasANoteOnTheJulyBuildOnce(t *testing.T) {
	sweeps(t)
	file := runbookFile(t, variantOf(t, julyInputs+"paused-stop-by-name", "expect no-loss", "delete m\nexpect no-loss"))
	page := filepath.Join(t.TempDir(), "run.html")
	_, run, _ := command("run", file, "--strict", "--report", page)
	_, verify, _ := command("scenarios", "verify", file, "--strict", "--seeds", "3")
	for report, text := range map[string]string{"run": run, "verify": verify, "HTML": contentOf(t, page)} {
		for _, note := range []string{pausedNote, deletedNote} {
			if n := strings.Count(text, note+"west/orders."); n != 1 {
				t.Errorf("%s has %q %d times", report, note, n)
			}
		}
	}
}

// Depending on the timer of the sync, the group skips records or not, so the failed runs have two result tables.
func TestVerifyDoesNotRepeatANoteInASecondTable(t *testing.T) {
	sweeps(t)
	const note = "Created with a replica on a broker that was fenced" // an accepted step whose cause remains gets a note
	file := runbookFile(t, variantOf(t, julyInputs+"delete-mirror-then-write",
		"west brokers=1", "west brokers=3",
		"start orders", "fault crash west2 for 30s\nwait 15s\nstart orders",
		"mirror m from", "client g group on east\nmirror m from",
		"wait 2m\n", "consume g east/orders\nuntil read g=5\nleave g on east\nproduce pe east/orders-0 2\nwait 30s\n",
		"expect no-loss", "produce pe east/orders-0 1\nconsume g west/orders reset=latest\nwait 10s\nexpect no-loss\n"+
			"expect excused fenced-replica\n"))
	_, out, _ := command("scenarios", "verify", file, "--seeds", "6", "--verbose")
	if strings.Count(out, "Mirror at the end") < 2 || strings.Count(out, note) != 1 {
		t.Errorf("want several tables and one note:\n%s", out)
	}
}

func TestTheShippedRunbooksGetNoNoteOnTheJulyBuild(t *testing.T) {
	sweeps(t)
	for _, name := range []string{"disaster", "planned-switch", "exactly-once", "drill", "migration", "dead-source"} {
		wantText(t, "scenarios verify --seeds 0 --allow-known "+shippedRunbooks+name+".scn", 0, anyNote+"|only read", "Mirror at the end")
	}
}
