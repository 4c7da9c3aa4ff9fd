package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/sweep"
)

func sweepFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func writeSweepFile(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// A resume file of another simulation version is reported and kept, and does not count towards the new result.
func TestStoredResumeFiles(t *testing.T) {
	const line = "sweep --count 2 --protocol start-stop --no-shrink"
	v1 := sweepFile(t, "testdata/v1/sweep.jsonl")
	nextBlock := strings.Replace(strings.SplitAfter(v1, "\n")[1], `"seed_start":0`, `"seed_start":6`, 1)
	fresh := commandJSON[sweep.SweepReport](t, strings.Fields(line)...)
	for _, c := range []struct{ text, label, result string }{
		{v1, "an older version of mirrorsim (v0.1.0)", "violated: harm unknown; 6 runs, 2 passed, 4 failed"},
		{v1 + nextBlock, "an older version of mirrorsim (v0.1.0)", "violated: harm unknown; 12 runs, 4 passed, 8 failed"},
		{sweepFile(t, "testdata/v2/sweep.jsonl"), "simulation version 1c950cdd-4746d71c", "violated: harm unknown; 6 runs, 3 passed, 3 failed"},
	} {
		file := filepath.Join(t.TempDir(), "resume.jsonl")
		writeSweepFile(t, file, c.text)
		args := append(strings.Fields(line), "--resume", file)
		if _, out, diag := command(args...); !strings.Contains(out, "Earlier results from "+c.label) || !strings.Contains(out, c.result) {
			t.Errorf("want %q and %q in\n%s%s", c.label, c.result, out, diag)
		}
		r := commandJSON[sweep.SweepReport](t, args...)
		if len(r.Earlier) != 1 || r.Runs != 2 || !cmp.Equal(r.Properties, fresh.Properties) {
			t.Errorf("%s: %d earlier results, %d runs, %+v", c.label, len(r.Earlier), r.Runs, r.Properties)
		}
		if !strings.HasPrefix(sweepFile(t, file), c.text) {
			t.Errorf("%s: the earlier results were not kept", c.label)
		}
	}
}

func TestSweepReportDirectory(t *testing.T) {
	sweeps(t)
	for _, flag := range []string{"--shrink-runs=8", "--no-shrink"} {
		t.Chdir(t.TempDir())
		r := commandJSON[sweep.SweepReport](t,
			"sweep", "--count=4", "--faults=light", "--protocol=start-stop", "--set=marker=none", flag, "--report=pages")
		index := sweepFile(t, "pages/index.html")
		if len(r.Failures) == 0 || strings.Contains(index, "not minimized") != (flag == "--no-shrink") {
			t.Fatalf("%s: %d groups, or a wrong note on minimizing", flag, len(r.Failures))
		}
		for _, f := range r.Failures {
			name := fmt.Sprintf("%s-seed-%d", f.Property, f.Examples[0])
			if !strings.Contains(index, `href="`+name+`.html"`) || !strings.Contains(sweepFile(t, "pages/"+name+".html"), "mirrorsim run ") {
				t.Errorf("%s has no link or no page", name)
			}
			if f.Shrunk != "" && !violates(reportOf(t, "mirrorsim run pages/"+name+".scn"), f.Property, f.Group) {
				t.Errorf("%s.scn does not reproduce group %s", name, f.Group)
			}
		}
	}
}

// startUntilSaved starts a sweep, and waits until it has saved runs in its resume file. The channel delivers the result of child.Wait.
func startUntilSaved(t *testing.T, child *exec.Cmd, resume string) <-chan error {
	t.Helper()
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	exited := make(chan error, 1)
	go func() { exited <- child.Wait() }()
	for data := []byte(nil); bytes.Count(data, []byte("\n")) < 2; data, _ = os.ReadFile(resume) {
		select {
		case err := <-exited:
			t.Fatalf("the sweep ended before it saved: %v", err)
		case <-time.After(20 * time.Millisecond):
		}
	}
	return exited
}

func TestKilledShardResumes(t *testing.T) {
	const line = "sweep --faults swarm --protocol aligned --no-shrink --jobs 1 --json --count "
	const resumed = " --shard 1/2 --resume shard.jsonl"
	if os.Getenv("MIRRORSIM_SHARD_TO_KILL") != "" {
		command(strings.Fields(line + "1000000" + resumed)...) // far too many to finish before the signal
		return
	}
	sweeps(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	child := exec.CommandContext(t.Context(), self, "-test.run=^TestKilledShardResumes$")
	child.Env = append(os.Environ(), "MIRRORSIM_SHARD_TO_KILL=1")
	exited := startUntilSaved(t, child, "shard.jsonl")
	if err := child.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	if err := <-exited; err == nil {
		t.Fatal("the shard finished before it was killed")
	}
	var saved struct{ Runs int }
	if err := json.Unmarshal([]byte(strings.Split(sweepFile(t, "shard.jsonl"), "\n")[1]), &saved); err != nil || saved.Runs == 0 {
		t.Fatalf("%d runs were saved: %v", saved.Runs, err)
	}

	output := func(line string) string {
		_, out, _ := command(strings.Fields(line)...)
		return regexp.MustCompile(`"wall_seconds":[^,]*,`).ReplaceAllString(out, "")
	}
	whole := fmt.Sprint(line, 2*saved.Runs+11)
	writeSweepFile(t, "0.json", output(whole+" --shard 0/2"))
	writeSweepFile(t, "1.json", output(whole+resumed))
	if diff := cmp.Diff(output(whole), output("merge --json 1.json 0.json")); diff != "" {
		t.Errorf("(-one process +merged)\n%s", diff)
	}
}
