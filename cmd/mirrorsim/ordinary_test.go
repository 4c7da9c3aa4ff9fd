package main

import (
	"path/filepath"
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
				wantText(t, run+file, exitUnknown, "", "expect excused "+kind+" #")
				file = runbookFile(t, contentOf(t, file)+"expect excused "+kind+"\n")
			}
			wantText(t, run+file, 0, "", "holds: ")
		})
	}
}
