package main

import (
	"strings"
	"testing"

	"mirrorsim/scenarios/findings"
)

func TestFindingsRunByName(t *testing.T) {
	t.Chdir(t.TempDir())
	all := findings.All()
	for _, f := range all {
		if status, out, stderr := command("scenarios", "show", f.Name); status != 0 || !strings.Contains(out, "scenario "+f.Name+"\n") {
			t.Errorf("show %s: status %d: %s", f.Name, status, stderr)
		}
	}
	if status, out, stderr := command("run", all[0].Name); status != 0 {
		t.Errorf("run %s: status %d: %s%s", all[0].Name, status, out, stderr)
	}
}
