package main

import (
	"encoding/json"
	"strings"
	"testing"
)

// deadSource fails under aligned by the finding failover-with-dead-source.
const deadSource = `scenario mine
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic t on B partitions=1 replicas=1 id-of=A
client p producer on A
mirror m from A to B
produce p A/t-0 3
start t in B/m
until lag B/t-0=0
fault crash a0
after 20s stop t in B/m
wait 10s
`

func TestVerifyAllowKnown(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	saveAs(t, "known.scn", asMinimized(deadSource))
	saveAs(t, "unmet.scn", asMinimized(deadSource)+"expect state B/t-0=PAUSED\n")
	saveAs(t, "claim.scn", asMinimized(deadSource)+"wrong set marker=none violates durability\n")
	for _, c := range []struct {
		args        string
		code, known int
		why         string // of the first problem
	}{
		{"known.scn", 1, 0, ""},
		{"known.scn --allow-known --seeds 2", 0, 3, ""},
		{"unmet.scn --allow-known", 1, 0, "no known flaw"},
		{"claim.scn --allow-known", 1, 1, ""},
		{"F1 --allow-known --set epoch-source=leader", 1, 0, "without epoch-source=leader"},
	} {
		code, out, diag := command(strings.Fields("scenarios verify --json --protocol aligned " + c.args)...)
		var rep verified
		if err := json.Unmarshal([]byte(out), &rep); err != nil || code != c.code || rep.Known != c.known ||
			code == 1 && !strings.Contains(rep.Problems[0].New, c.why) {
			t.Errorf("%s: exit status %d, %v: %s%s", c.args, code, err, out, diag)
		}
	}
	var plain, allowed verified
	for flag, rep := range map[string]*verified{"": &plain, "--allow-known": &allowed} {
		_, out, diag := command(strings.Fields("scenarios verify known.scn --json --protocol aligned --seeds 6 --inject light " + flag)...)
		if err := json.Unmarshal([]byte(out), rep); err != nil {
			t.Fatal(err, diag)
		}
	}
	if allowed.Known < 2 || allowed.Known != len(plain.Problems) || allowed.Verdict != "holds" {
		t.Errorf("with injected faults, %d runs fail, and with --allow-known: %+v", len(plain.Problems), allowed)
	}
	_, out, _ := command("scenarios", "verify", "known.scn", "--protocol", "aligned", "--allow-known", "--seeds", "1")
	if strings.Count(out, "KNOWN failover-with-dead-source") != 1 ||
		!strings.HasPrefix(lastLineOf(out), "holds apart from known flaws: 2 runs, 2 with only known findings, 0 with new failures") {
		t.Error(out)
	}
}

func TestAnUnconfirmedRunIsUnknownOnlyUnderStrict(t *testing.T) {
	sweeps(t)
	const verify = "scenarios verify ../../scenarios/explain/testdata/unconfirmed.scn --allow-known --seeds 0"
	wantOutput(t, verify, 0, "UNCONFIRMED a violation has the same fix as",
		"holds apart from known flaws: 1 run, 1 with only known findings (1 unconfirmed)")
	wantOutput(t, verify+" --strict", exitUnknown, "unknown: 1 run, 0 warnings, 1 unconfirmed run")
	wantOutput(t, verify+" --strict --json", exitUnknown, `"known":1`, `"unconfirmed":1`)
	wantOutput(t, "sweep --count 1 --strict", exitBadInput, "with --allow-known")
}
