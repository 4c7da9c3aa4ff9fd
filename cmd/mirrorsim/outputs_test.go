//go:build unix

package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// spellings creates links to a file of the current directory and returns paths that lead to it.
func spellings(t *testing.T, file string) []string {
	t.Helper()
	noError(t, os.MkdirAll("a/b", 0o755))
	for link, target := range map[string]string{"here": ".", "deep": "a/b", "soft": file, "a/chain": "../soft"} {
		noError(t, os.Symlink(target, link))
	}
	abs, err := filepath.Abs(file)
	noError(t, err)
	return []string{file, abs, "a/../" + file, "here/" + file, "deep/../../" + file, "./soft", "a/chain"}
}

func TestOutputNeverOverwritesInput(t *testing.T) {
	inInputs(t)
	const file = "overwritten.scn"
	before := contentOf(t, file)
	noError(t, os.Link(file, "hard"))
	for _, path := range append(spellings(t, file), "./hard") {
		for _, line := range []string{
			"run IN --history OUT", "run IN --record OUT", "run IN --report OUT", "run --replay IN --history OUT",
			"run --replay IN --report OUT", "shrink IN -o OUT", "explore IN -o OUT",
		} {
			wantExit(t, 2, strings.NewReplacer("IN", file, "OUT", path).Replace(line), "would overwrite")
			wantExit(t, 2, strings.NewReplacer("IN", path, "OUT", file).Replace(line), "would overwrite")
		}
	}
	if contentOf(t, file) != before {
		t.Error("the input changed")
	}
	wantExit(t, 0, "run F1 --record F1", "") // a built-in scenario is not a file
}

func TestOutputsNeverShareAFile(t *testing.T) {
	inInputs(t)
	for _, path := range spellings(t, "new") {
		wantExit(t, 2, "run F1 --record new --history "+path, "would overwrite")
		wantExit(t, 2, "run F1 --report new --record "+path, "would overwrite")
	}
	wantExit(t, 2, "sweep --count 2 --resume new --report new/", "would overwrite")
	stdout, err := os.OpenFile("new", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644) // fails if a refused command wrote it
	noError(t, err)
	if code := execute(t.Context(), []string{"run", "F1", "--history", "new"}, stdout, io.Discard); code != exitBadInput {
		t.Errorf("--history new > new: exit %d", code)
	}
	noError(t, stdout.Close())
}

func TestRedirectionNeverDamagesANamedFile(t *testing.T) {
	inInputs(t)
	const sweep = "sweep --count 2 --protocol hardened --json "
	wantExit(t, 0, sweep+"--resume F", "")
	for line, file := range map[string]string{
		sweep + "--resume F": "F", sweep + "--resume=F": "F", sweep + "--typo --resume F": "F", "shrink F1 -oF": "F",
		"run overwritten.scn": "overwritten.scn",
	} {
		before := contentOf(t, file)
		f, err := os.OpenFile(file, os.O_APPEND|os.O_WRONLY, 0)
		noError(t, err)
		var told strings.Builder
		for _, streams := range [][2]io.Writer{{f, &told}, {&told, f}, {f, f}} {
			if code := execute(t.Context(), strings.Fields(line), streams[0], streams[1]); code != exitBadInput {
				t.Errorf("%s >> %s: exit %d", line, file, code)
			}
		}
		noError(t, f.Close())
		if contentOf(t, file) != before || strings.Count(told.String(), "would overwrite "+file) != 2 {
			t.Errorf("%s >> %s: the file changed, or the error is wrong: %s", line, file, &told)
		}
	}
	other, err := os.Create("sweep") // a word of the command line, but not a file that it names
	noError(t, err)
	if code := execute(t.Context(), strings.Fields(sweep+"--resume F"), other, other); code != 0 {
		t.Errorf("exit %d: %s", code, contentOf(t, "sweep"))
	}
	noError(t, other.Close())
}

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

func TestFailedWriteToStandardOutput(t *testing.T) {
	sweeps(t)
	logs, err := filepath.Abs("../../scenarios/testdata/kafka")
	noError(t, err)
	inInputs(t)
	noError(t, os.Symlink(logs, "logs"))
	const sweep = "sweep --count 1 --protocol hardened --shard 0/1"
	_, shard, _ := command(strings.Fields(sweep + " --json")...)
	saveAs(t, "shard.json", shard)
	for _, line := range []string{
		"audit --source logs/a/trimmed-0 --mirror logs/b", "audit --source logs/a --mirror logs/b", sweep, "merge shard.json",
		"plan --example", "plan import --source logs/tools/a --mirror logs/tools/b", "run F1", "protocols", "scenarios list",
		"--help", "--version", "completion bash",
	} {
		for _, args := range []string{line, line + " --json"} {
			var diag strings.Builder
			code := execute(t.Context(), strings.Fields(args), fullDisk{}, &diag)
			if code != exitBadInput || !strings.Contains(diag.String(), "standard output: no space left on device") {
				t.Errorf("%s: exit %d: %s", args, code, &diag)
			}
		}
	}
}

func TestEveryPathFlagIsChecked(t *testing.T) {
	for commands := []*cobra.Command{rootCommand(new(bool))}; len(commands) > 0; commands = commands[1:] {
		commands = append(commands, commands[0].Commands()...)
		commands[0].Flags().VisitAll(func(f *pflag.Flag) {
			kind, _ := pflag.UnquoteUsage(f)
			if slices.Contains([]string{"FILE", "DIR", "PATH"}, kind) && !slices.Contains(slices.Concat(inputFlags, outputFlags), f.Name) {
				t.Errorf("%s --%s is in neither inputFlags nor outputFlags", commands[0].Name(), f.Name)
			}
			_, hasKind := fileOutputs[commandFlag{commands[0].Name(), f.Name}]
			if kind == "FILE" && slices.Contains(outputFlags, f.Name) && f.Name != "resume" && !hasKind {
				t.Errorf("%s --%s is not in fileOutputs", commands[0].Name(), f.Name)
			}
		})
	}
}

func TestOnlyLinksThatTheUserNamedAreFollowed(t *testing.T) {
	inInputs(t)
	noError(t, os.Symlink("target", "link"))
	noError(t, replace("link", "mirrorsim.recording/1 "))
	err := replaceEntry("link", "second")
	if target, link := contentOf(t, "target"), contentOf(t, "link"); err == nil || target != "mirrorsim.recording/1 " || link != target {
		t.Errorf("target has %q, link has %q, and the error is %v", target, link, err)
	}
	noError(t, os.Symlink("loop", "loop"))
	wantExit(t, 2, "run F1 --record loop", "symbolic links")
}

func TestPipeIsWrittenNotReplaced(t *testing.T) {
	inInputs(t)
	noError(t, syscall.Mkfifo("pipe", 0o600))
	pipe, err := os.OpenFile("pipe", os.O_RDONLY|syscall.O_NONBLOCK, 0)
	noError(t, err)
	wantExit(t, 0, "run overwritten.scn --record pipe", "") // fits in the pipe's buffer
	got, err := io.ReadAll(pipe)
	noError(t, err)
	noError(t, pipe.Close())
	if !isStream("pipe") || !strings.HasPrefix(string(got), "mirrorsim.recording/1") {
		t.Errorf("still a pipe: %t; read %q", isStream("pipe"), got)
	}
}

func TestFmtWritesNothingIfOneFileIsCompressed(t *testing.T) {
	inInputs(t)
	const untidy = "scenario   x"
	saveAs(t, "x.scn", untidy)
	saveAs(t, "x.scn.gz", gzipped(t, untidy))
	wantExit(t, 2, "scenarios fmt -w x.scn x.scn.gz", "gzip")
	if contentOf(t, "x.scn") != untidy {
		t.Error("x.scn was rewritten")
	}
}
