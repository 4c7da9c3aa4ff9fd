package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"
)

func TestMain(m *testing.M) { testscript.Main(m, map[string]func(){"mirrorsim": main}) }

// The roots of the transcripts. Each has a directory for each subject.
const (
	shortTranscripts = "testdata/transcripts/"
	longTranscripts  = "testdata/long-transcripts/"
)

func TestTranscripts(t *testing.T) { runTranscripts(t, shortTranscripts) }

func TestLongTranscripts(t *testing.T) {
	sweeps(t)
	runTranscripts(t, longTranscripts)
}

// runTranscripts runs the scripts under a root, which testdata/transcripts/README.txt describes. The flag -update rewrites only the files
// that a script compares with cmp, so it cannot change an exit status, a blamed line or a pattern.
func runTranscripts(t *testing.T, root string) {
	dirs, err := filepath.Glob(root + "[a-z]*")
	noError(t, err)
	repository, err := filepath.Abs("../..")
	noError(t, err)
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			testscript.Run(t, testscript.Params{
				Dir:                dir,
				UpdateScripts:      *update,
				ContinueOnError:    *update, // so that one update shows every false assertion
				RequireUniqueNames: true,
				Setup: func(env *testscript.Env) error {
					env.Setenv("REPO", repository)
					return nil
				},
				Cmds: map[string]func(*testscript.TestScript, bool, []string){
					"exits": exits, "blames": blames, "concise": concise, "edit": editFile, "append": appendLines,
				},
			})
		})
	}
}

// transcriptRunbooks returns the runbook.scn of each transcript under a root that stores one, by its directory and name.
func transcriptRunbooks(t *testing.T, root string) map[string]string {
	t.Helper()
	paths, err := fs.Glob(os.DirFS(root), "*/*.txtar")
	noError(t, err)
	runbooks := map[string]string{}
	for _, path := range paths {
		archive, err := txtar.ParseFile(root + path)
		noError(t, err)
		for _, file := range archive.Files {
			if file.Name == "runbook.scn" {
				runbooks[strings.TrimSuffix(path, ".txtar")] = string(file.Data)
			}
		}
	}
	return runbooks
}

// printedVersion changes with any change of the model's source, so a transcript has a placeholder for it.
var printedVersion = regexp.MustCompile(`\b[0-9a-f]{8}-[0-9a-f]{8}\b`)

// exits runs a program, and asserts its exit status: exits STATUS PROGRAM ARGUMENT...
func exits(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 {
		ts.Fatalf("usage: exits STATUS PROGRAM ARGUMENT...")
	}
	status := 0
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		failed, exited := errors.AsType[*exec.ExitError](err)
		if !exited {
			ts.Check(err)
		}
		status = failed.ExitCode()
	}
	if strconv.Itoa(status) != args[0] {
		ts.Fatalf("the exit status is %d, want %s", status, args[0])
	}
	out, diag := ts.ReadFile("stdout"), ts.ReadFile("stderr")
	if printedVersion.MatchString(out + diag) {
		fmt.Fprint(ts.Stdout(), printedVersion.ReplaceAllString(out, "VERSION"))
		fmt.Fprint(ts.Stderr(), printedVersion.ReplaceAllString(diag, "VERSION"))
	}
}

var linePrefix = regexp.MustCompile(`(?m)^\S+:(\d+): `)

// blames asserts the first line of the runbook that the last report names: blames LINE.
func blames(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) != 1 {
		ts.Fatalf("usage: blames LINE")
	}
	if found := linePrefix.FindStringSubmatch(ts.ReadFile("stdout")); found == nil || found[1] != args[0] {
		ts.Fatalf("the report first names %q, want line %s", found, args[0])
	}
}

// concise asserts that the last report, which is about a file, passes checkConcise: concise FILE.
func concise(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) != 1 {
		ts.Fatalf("usage: concise FILE")
	}
	ts.Check(checkConcise(args[0], ts.ReadFile("stdout")))
}

// editFile replaces each match of a pattern in a file, and asserts that there is one: edit FILE PATTERN TEXT [PATTERN TEXT]...
// In a text, \n is a line break.
func editFile(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 3 || len(args)%2 == 0 {
		ts.Fatalf("usage: edit FILE PATTERN TEXT [PATTERN TEXT]...")
	}
	text := ts.ReadFile(args[0])
	for i := 1; i < len(args); i += 2 {
		pattern, err := regexp.Compile("(?m)" + args[i])
		ts.Check(err)
		if !pattern.MatchString(text) {
			ts.Fatalf("%s has no match of %s", args[0], args[i])
		}
		text = pattern.ReplaceAllString(text, strings.ReplaceAll(args[i+1], `\n`, "\n"))
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text), 0o600))
}

// appendLines adds lines at the end of a file: append FILE LINE...
func appendLines(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 {
		ts.Fatalf("usage: append FILE LINE...")
	}
	text := ts.ReadFile(args[0]) + strings.Join(args[1:], "\n") + "\n"
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text), 0o600))
}
