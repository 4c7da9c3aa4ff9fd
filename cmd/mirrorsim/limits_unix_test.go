//go:build unix

package main

import (
	"os"
	"strings"
	"testing"
)

func TestInputsBeyondALimit(t *testing.T) {
	sweeps(t)
	const (
		scenario  = "scenario x\ncluster A brokers=1\n"
		recording = "mirrorsim.recording/1 deviations=0\n" + scenario + "events 1\n"
		topics    = "Topic: t\tPartitionCount: 1\n"
		saved     = "plan import --source input --state MIRRORING --mirror input"
		connect   = "plan import --state FAILED --mirror-bootstrap 127.0.0.1:1 --mirror-config " // refused before it connects
		nearLimit = 1<<30 - 24
	)
	entries := `{"schema":"mirrorsim.sweep/1","properties":[` + strings.Repeat("0,", 1_000_000) + "0]}"
	text := strings.Repeat("#\n", 40_000) // more than the import reads to recognize a file
	longLine := strings.Repeat("x", 65<<20)
	for name, c := range map[string]struct {
		content    string
		size       int64 // of the file, with a hole after the content
		line, want string
	}{
		"scenario":          {scenario + longLine, nearLimit, "run ./input", "less than 64 MiB"},
		"recording":         {recording + longLine, nearLimit, "run --replay input", "not a hash"},
		"plan":              {"plan: x\n", nearLimit, "plan input", "NUL byte"},
		"large plan":        {"plan: x\n", 3 << 30, "plan input", "larger than 1 GiB"},
		"properties":        {"security.protocol=PLAINTEXT\n", 5 << 30, connect + "input", "input: the file is larger than 16 MiB"},
		"properties device": {"", 0, connect + "/dev/zero", "/dev/zero: the file is larger than 16 MiB"},
		"store":             {"security.protocol=SSL\nssl.truststore.location=/dev/zero\n", 0, connect + "input", "larger than 16 MiB"},
		"JSON":              {`[{"mirror":"dr","topic":"t","partition":0,"state":"MIRRORING"}]`, 3 << 30, saved, "larger than 128 MiB"},
		"tool output":       {topics + text, 3 << 30, saved, "larger than 1 GiB"},
		"tool's line":       {topics + text + longLine[:2<<20], nearLimit, saved, "longer than 1 MiB"},
		"not rows":          {topics + strings.Repeat("x\n", 100_001), 0, saved, "more than 100000 lines"},
		"shard":             {"{", 3 << 30, "merge input", "larger than 64 MiB"},
		"shard's entries":   {entries, 0, "merge input", "more than 1000000 list entries"},
		"resume file":       {"{", 3 << 30, "sweep --count 1 --resume input", "larger than 1 GiB"},
		"resumed entries":   {entries, 0, "sweep --count 1 --resume input", "more than 1000000 list entries"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			saveAs(t, "input", c.content)
			noError(t, os.Truncate("input", max(c.size, int64(len(c.content)))))
			if out := wantExit(t, 2, c.line, c.want); len(out) > 400 || !strings.Contains(out, "input") && !strings.Contains(out, "/dev/zero") {
				t.Errorf("want a short error that names the file, got %.1000s", out)
			}
		})
	}
}

func TestScenarioWithAHugeComment(t *testing.T) {
	t.Chdir(t.TempDir())
	saveAs(t, "x.scn", "scenario x\ncluster A brokers=1\nwait 1s\n# "+strings.Repeat("x", 65<<20))
	wantExit(t, 0, "run x.scn", "x.scn")
}

func TestLongAnswersOfALeaderAreReportedBriefly(t *testing.T) {
	t.Chdir(t.TempDir())
	saveAs(t, "leader.sh", "read line; echo \"$line\"; read line; cat answer; read line\n")
	for want, answer := range map[string]string{
		"more than 100 commands": `"commands":[` + strings.Repeat("{}, ", 200_000) + "{}]",
		"illegal command":        `"commands":[{"kind":"` + strings.Repeat("x ", 400_000) + `"}]`,
		"access.markers":         `"access":{"markers":"` + strings.Repeat("x ", 400_000) + `"}`,
	} {
		saveAs(t, "answer", `{"seq":1,`+answer+"}\n")
		code, out, diag := command("run", "--protocol", "hardened", "--leader", "sh leader.sh")
		if code != 1 || !strings.Contains(out, want) || len(out+diag) > 50_000 {
			t.Errorf("%s: exit %d and %d bytes:\n%.1000s", want, code, len(out+diag), out+diag)
		}
	}
}
