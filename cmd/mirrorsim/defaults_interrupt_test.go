package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
)

func TestAnInterruptedRunbookHasNoVerdict(t *testing.T) {
	for _, name := range []string{"run", "scenarios verify", "shrink", "doom"} {
		code, out, diag := underway(0, strings.Fields(name+" --json "+lossyRunbook)...)
		var got runOutcome
		if err := json.Unmarshal([]byte(out), &got); err != nil || code != exitUnknown || !got.StoppedEarly {
			t.Errorf("%s: exit %d, %v\n%s%s", name, code, err, out, diag)
		}
	}
	if code, out, diag := underway(0, "explain", lossyRunbook); code != exitUnknown || out != "" {
		t.Errorf("explain: exit %d\n%s%s", code, out, diag)
	}
}

func TestAnInterruptedRunbookWritesNoFile(t *testing.T) {
	dir := t.TempDir()
	code, out, diag := underway(0, "run", safeRunbook, "--report", dir+"/page", "--history", dir+"/history", "--record", dir+"/recording")
	files, err := os.ReadDir(dir)
	if err != nil || code != exitUnknown || out != "" || len(files) > 0 || strings.Count(diag, "is not written") != 3 {
		t.Errorf("exit %d, files %v, %v\n%s%s", code, files, err, out, diag)
	}
}
