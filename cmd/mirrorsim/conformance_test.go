package main

import "testing"

func TestVerifyUnderARevision(t *testing.T) {
	sweeps(t)
	wantOutput(t, "scenarios verify F1 K3 --protocol hardened --strict", 0)
	wantOutput(t, "scenarios verify F1 K3 --protocol aligned", 1,
		"finding: cut-into-a-gap: Failback of a compacted topic loses keys", "FAILED: 1 of 3 runs; 1 of them show a known flaw")
	wantOutput(t, "scenarios verify K3 --protocol aligned --json", 1, `"findings":[{"name":"cut-into-a-gap"`)
	wantOutput(t, "scenarios verify T4 --set producer-ids=keep", 1, "FAILED: ")
}

func TestUnknownRevisionInAScope(t *testing.T) {
	file := t.TempDir() + "/x.scn"
	saveAs(t, file, "scenario x\nunder algned: wait 1s\n")
	code, _, diag := command("run", file)
	if code != 2 {
		t.Errorf("exit status %d, want 2", code)
	}
	wantInOrder(t, diag, "x.scn:2:", "unknown revision", "aligned")
}
