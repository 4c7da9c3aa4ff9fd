package main

import (
	"path/filepath"
	"strings"
	"testing"
)

// julySteps has the ordinary runbooks with a step that has failed on the July 2026 prototype, and the kind of that step.
var julySteps = map[string]string{
	"active-active-split.scn":    "mirror-state-isr",
	"maintenance.scn":            "mirror-state-isr",
	"migration-decommission.scn": "mirror-deleted",
	"rebuild-east.scn":           "old-source-changed",
}

// These runbooks are what operators ordinarily do, so a warning or a limit that one of them meets is a false alarm.
func TestOrdinaryRunbooksPass(t *testing.T) {
	files, err := filepath.Glob("testdata/ordinary/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("no runbooks: %v", err)
	}
	run := "run "
	if testing.Short() {
		run = oneRun + " "
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if kind, has := julySteps[filepath.Base(file)]; has {
				wantText(t, run+"--strict "+file, exitUnknown, "", "expect excused "+kind+" #")
				wantText(t, run+"--strict "+runbookFile(t, contentOf(t, file)+"expect excused "+kind+"\n"), 0, "", "holds: ")
			}
			wantText(t, run+file, 0, "", "holds: ")
		})
	}
}

// With more brokers than replicas, the July 2026 build synced only some offsets. Later code has a fix, so the runbooks need no excuse.
//
//test:race
func TestTheGuidesRunbooksPassWithSixBrokers(t *testing.T) {
	sweeps(t)
	for _, name := range []string{"switch", "outage"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := strings.ReplaceAll(contentOf(t, "../../docs/examples/guide/"+name+".scn"), "brokers=3", "brokers=6")
			if strings.Count(text, "brokers=6") != strings.Count(text, "\ncluster ") || strings.Contains(text, "expect excused") {
				t.Fatalf("want six brokers in each cluster, and no excuse:\n%s", text)
			}
			wantText(t, "run --seeds 1 "+runbookFile(t, text), 0, "warning", "only read: .*partial-offset-sync", "holds: 3 runs")
		})
	}
}
