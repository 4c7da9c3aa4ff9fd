package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRunReport(t *testing.T) {
	sweeps(t)
	for want, args := range map[string]string{
		"Violated: log-matching":  "F4 --protocol start-stop --set marker=none",
		"--seed 3 --faults swarm": "--seed 3 --faults swarm --json",
		"--replay":                "--replay " + storedV1 + "failback.rec",
	} {
		file := filepath.Join(t.TempDir(), "run.html")
		wantCode, _, _ := command(strings.Fields("run " + args)...)
		code, _, diag := command(append(strings.Fields("run "+args), "--report", file)...)
		page, err := os.ReadFile(file)
		if code != wantCode || err != nil || !strings.Contains(string(page), want) {
			t.Errorf("%s: exit %d, %v; want exit %d and a page with %q\n%s", args, code, err, wantCode, want, diag)
		}
	}
}
