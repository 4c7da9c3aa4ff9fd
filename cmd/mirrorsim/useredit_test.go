//go:build unix

package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
)

const userNote = "# my note\n"

// commandWithPause runs a command line that reads the input from the pipe in.scn. It calls pause once the command has opened the pipe,
// and so has checked its outputs.
func commandWithPause(t *testing.T, line, input string, pause func() error) (code int, diag string) {
	t.Helper()
	noError(t, syscall.Mkfifo("in.scn", 0o600))
	fed := make(chan error)
	go func() {
		pipe, err := os.OpenFile("in.scn", os.O_WRONLY, 0)
		if err == nil {
			paused := pause()
			_, err = io.WriteString(pipe, input)
			err = errors.Join(paused, err, pipe.Close())
		}
		fed <- err
	}()
	code, _, diag = command(strings.Fields(line)...)
	reader, err := os.OpenFile("in.scn", os.O_RDONLY|syscall.O_NONBLOCK, 0) // frees the writer, if the command never opened the pipe
	noError(t, err)
	noError(t, errors.Join(<-fed, reader.Close(), os.Remove("in.scn")))
	return code, diag
}

func TestEditDuringTheRunIsKept(t *testing.T) {
	sweeps(t)
	earlyStop := contentOf(t, "../../docs/examples/early-stop.scn")
	_, flawed, _ := command(strings.Fields("shrink " + flawedF4)...)
	for line, c := range map[string]struct {
		input string
		kind  outputKind
	}{
		"shrink in.scn -o":                 {earlyStop, scenarioKind},
		"explain in.scn --runs 1 -o":       {flawed, scenarioKind},
		"explore in.scn --departures 0 -o": {flawed, scenarioKind},
		"run in.scn --seeds 0 --record":    {earlyStop, recordingKind},
		"run in.scn --seeds 0 --history":   {earlyStop, historyKind},
		"run in.scn --seeds 0 --report":    {earlyStop, runPageKind},
	} {
		t.Run(line, func(t *testing.T) {
			t.Chdir(t.TempDir())
			line += " out.x"
			commandWithPause(t, line, c.input, func() error { return nil })
			output := contentOf(t, "out.x")
			wantBoth := func(edited, savedAs string) {
				t.Helper()
				code, diag := commandWithPause(t, line, c.input, func() error { return os.WriteFile("out.x", []byte(edited), 0o644) })
				if code != exitBadInput || !strings.Contains(diag, "the new output is in "+savedAs) {
					t.Fatalf("exit %d, want 2 and the name %s:\n%s", code, savedAs, diag)
				}
				if contentOf(t, "out.x") != edited || contentOf(t, savedAs) != output {
					t.Errorf("want the edit in out.x, and the output in %s", savedAs)
				}
				noError(t, c.kind.checkContent(savedAs))
			}
			wantBoth(output+userNote, "out.new.x")
			noError(t, os.Remove("out.x"))
			wantBoth(userNote, "out.new-2.x")
		})
	}
}

// firstWrite calls a function before the first write.
type firstWrite struct {
	once sync.Once
	call func()
}

func (w *firstWrite) Write(p []byte) (int, error) {
	w.once.Do(w.call)
	return len(p), nil
}

func TestEditOfAReportDuringTheSweepIsKept(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	const line = failedSweep + " --report ."
	wantExit(t, 1, line, "")
	entries, err := filepath.Glob("*")
	if err != nil || len(entries) != 3 {
		t.Fatalf("the report has %v: %v", entries, err)
	}
	edit := &firstWrite{call: func() { // the result is printed before the pages are written
		for _, entry := range entries {
			saveAs(t, entry, userNote)
		}
	}}
	var diag strings.Builder
	if code := execute(t.Context(), strings.Fields(line), edit, &diag); code != exitBadInput {
		t.Errorf("exit %d:\n%s", code, &diag)
	}
	for _, entry := range entries {
		savedAs := strings.Replace(entry, ".", ".new.", 1)
		kind, _ := reportEntryKind(entry)
		if contentOf(t, entry) != userNote || contentOf(t, savedAs) == "" || !strings.Contains(diag.String(), savedAs) {
			t.Errorf("want the edit in %s, and the output in %s:\n%s", entry, savedAs, &diag)
		}
		noError(t, kind.checkContent(savedAs))
	}
}

func TestEditDuringFormattingIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	saveAs(t, "a.scn", "scenario   a\n")
	s, err := readToFormat("a.scn", true)
	noError(t, err)
	saveAs(t, "a.scn", "scenario   b\n")
	err = replace("a.scn", string(s.AppendText(nil)))
	if !isSavedBeside(err) || contentOf(t, "a.scn") != "scenario   b\n" || contentOf(t, "a.new.scn") != "scenario a\n" {
		t.Errorf("want the edit in a.scn, and the output in a.new.scn: %v", err)
	}
}

func TestAnnotatedScenarioWithoutAChecksumIsNotReplaced(t *testing.T) {
	earlyStop, err := filepath.Abs("../../docs/examples/early-stop.scn")
	noError(t, err)
	inInputs(t)
	const file = "annotated-old-minimized.scn"
	wantRefusal(t, "shrink "+earlyStop+" -o "+file, file, "no valid checksum")
}

func TestEditedOutputOfRunIsNotReplaced(t *testing.T) {
	type edit struct{ pattern, replacement string }
	for flag, edits := range map[string][]edit{
		"--record": {
			{`(?m)^scenario `, userNote + "scenario "},
			{`(?m)^choose .*\n`, ""},
			{`brokers=2`, "brokers=3"},
			{`(?m)^# mirrorsim checksum .*\n`, ""},
			{`\z`, userNote},
		},
		"--history": {
			{`"us":0,`, `"us":1,`},
			{`mirrorsim run`, "my run"},
			{`.*"kind":"end".*\n`, ""},
		},
		"--report": {
			{`</h1>`, "</h1><p>My note"},
			{`\z`, "<p>My note"},
		},
	} {
		t.Run(flag, func(t *testing.T) {
			t.Chdir(t.TempDir())
			line := "run F4 --seed 7 --quiet " + flag + " out"
			wantExit(t, 0, line, "")
			output := contentOf(t, "out")
			for _, e := range edits {
				at := regexp.MustCompile(e.pattern).FindStringIndex(output)
				if at == nil {
					t.Fatalf("the output has no %s", e.pattern)
				}
				saveAs(t, "out", output[:at[0]]+e.replacement+output[at[1]:])
				wantRefusal(t, line, "out", "no valid checksum")
			}
			saveAs(t, "out", output)
			wantExit(t, 0, line, "")
		})
	}
}

func TestRecordingOfAMinimizedScenarioIsReplaced(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	wantExit(t, 0, "shrink "+flawedF4+" -o small.scn", "")
	wantExit(t, 1, "run small.scn --record small.rec", "")
	wantExit(t, 1, "run small.scn --record small.rec", "")
	wantExit(t, 1, "run --replay small.rec", "The replay matches")
}
