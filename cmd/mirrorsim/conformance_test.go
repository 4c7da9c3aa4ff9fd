package main

import (
	"strings"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
)

// The quick tests run the built-in cases under start-stop, and the long tests under every revision.
func TestEveryRevisionPassesWithAllowKnown(t *testing.T) {
	for _, revision := range protocol.Revisions() {
		t.Run(revision.Name, func(t *testing.T) {
			if revision.Name != "start-stop" {
				sweeps(t)
			}
			code, out, diag := command("scenarios", "verify", "--allow-known", "--protocol", revision.Name)
			if code != 0 || !strings.Contains(lastLineOf(out), "0 with new failures") {
				t.Errorf("exit status %d\n%s%s", code, out, diag)
			}
			if strings.Count(out, "\n") > 7 || strings.Contains(out, "warning") {
				t.Errorf("want only the summary:\n%s", out)
			}
		})
	}
}

func TestOnlyBuiltInCasesHavePins(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	f, err := catalogue.Find("F7")
	if err != nil {
		t.Fatal(err)
	}
	saveAs(t, "F7", string(f.Source))
	saveAs(t, "F7.scn", string(f.Source))
	const verify, refused = "scenarios verify --protocol start-stop ", "this run passes with a fix"
	wantOutput(t, verify+"--allow-known f7", 0, "KNOWN started-both-ways", "1 with only known findings")
	wantOutput(t, verify+"F7", 1, refused)
	wantOutput(t, verify+"--allow-known ./F7", 1, refused)
	wantOutput(t, verify+"--allow-known F7.scn", 1, refused)
}

func TestPinsWithSeedsAndOptions(t *testing.T) {
	sweeps(t)
	const verify = "scenarios verify --protocol start-stop --allow-known "
	wantOutput(t, verify+"F7 E2 --seeds 2", 0, "6 with only known findings")
	wantOutput(t, verify+"F2 --seeds 2 --inject light", 0, "KNOWN position-under-another-name")
	wantOutput(t, verify+"F7 --set epoch-source=log", 0, "KNOWN started-both-ways") // the fix of another finding
	wantOutput(t, verify+"F7 --set reverse-check=checked", 0, "0 with only known findings")
	wantOutput(t, verify+"F7 --set marker=none", 1, "F7: line ") // it fails in another way
	wantOutput(t, verify+"K4 --set absent-replica=realign --set marker=none", 1, "without marker=none")
}

func TestVerifyUnderARevision(t *testing.T) {
	sweeps(t)
	wantOutput(t, "scenarios verify F1 K3 --protocol hardened --strict", 0)
	wantOutput(t, "scenarios verify F1 K3 --protocol aligned", 1,
		"known flaw cut-into-a-gap: ", "violated: 1 of 3 runs failed; 1 of them show a known flaw")
	wantOutput(t, "scenarios verify K3 --protocol aligned --json", 1, `"findings":[{"name":"cut-into-a-gap"`)
	wantOutput(t, "scenarios verify T4 --set producer-ids=keep", 1, "violated: ")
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
