package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"
)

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
	t.Setenv("TMPDIR", t.TempDir()) // for the pictures of linearizability violations
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			testscript.RunT(serial{t}, testscript.Params{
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

// serial makes testscript run one script at a time. Their commands run in this process, which has only one working directory.
type serial struct{ *testing.T }

func (serial) Parallel()     {}
func (serial) Verbose() bool { return testing.Verbose() }

func (s serial) Run(name string, script func(testscript.T)) {
	s.T.Run(name, func(t *testing.T) { script(serial{t}) })
}

// transcript is the script of a transcript, without its comments and blank lines, and its files.
type transcript struct {
	script []string
	files  map[string]string
}

// readTranscripts returns the transcripts under a root, by directory and name.
func readTranscripts(t *testing.T, root string) map[string]transcript {
	t.Helper()
	paths, err := fs.Glob(os.DirFS(root), "*/*.txtar")
	noError(t, err)
	all := map[string]transcript{}
	for _, path := range paths {
		archive, err := txtar.ParseFile(root + path)
		noError(t, err)
		x := transcript{files: map[string]string{}}
		x.script = slices.DeleteFunc(strings.Split(string(archive.Comment), "\n"), func(s string) bool { return s == "" || s[0] == '#' })
		for _, file := range archive.Files {
			x.files[file.Name] = string(file.Data)
		}
		all[strings.TrimSuffix(path, ".txtar")] = x
	}
	return all
}

// transcriptRunbooks returns the runbook.scn of each transcript under a root that stores one, by its directory and name.
func transcriptRunbooks(t *testing.T, root string) map[string]string {
	t.Helper()
	runbooks := map[string]string{}
	for name, x := range readTranscripts(t, root) {
		if runbook, ok := x.files["runbook.scn"]; ok {
			runbooks[name] = runbook
		}
	}
	return runbooks
}

// assertions returns the lines of the script after line i and before the next command, and the report that they compare with stdout.
func (x transcript) assertions(i int) (lines []string, report string) {
	for _, line := range x.script[i+1:] {
		if strings.HasPrefix(line, "exits ") {
			break
		}
		if name, ok := strings.CutPrefix(line, "cmp stdout "); ok {
			report = x.files[name]
		}
		lines = append(lines, line)
	}
	return lines, report
}

var changesTheRunbook = regexp.MustCompile(`^((edit|append) runbook\.scn |cp \S+ runbook\.scn$)`)

// stored returns the exit status and the report that the transcript asserts for a command on its unedited runbook.scn, if it has both.
func (x transcript) stored(command string) (status int, report string, ok bool) {
	for i, line := range x.script {
		if changesTheRunbook.MatchString(line) {
			break
		}
		if _, err := fmt.Sscanf(line, "exits %d", &status); err == nil && strings.HasSuffix(line, " mirrorsim "+command+" runbook.scn") {
			_, report = x.assertions(i)
			return status, report, report != ""
		}
	}
	return 0, "", false
}

// An update rewrites whole reports, so the exit status and the blamed line must also be asserted in the script.
func TestTranscriptsAssertTheStatusAndTheBlamedLine(t *testing.T) {
	otherCommand := regexp.MustCompile(`^(! )?(exec|mirrorsim) `)
	isBlames := func(line string) bool { return strings.HasPrefix(line, "blames ") }
	for _, root := range []string{shortTranscripts, longTranscripts} {
		for name, x := range readTranscripts(t, root) {
			for i, line := range x.script {
				if otherCommand.MatchString(line) {
					t.Errorf("%s%s: run %q with exits", root, name, line)
				}
				if !strings.HasPrefix(line, "exits ") {
					continue
				}
				if lines, report := x.assertions(i); linePrefix.MatchString(report) && !slices.ContainsFunc(lines, isBlames) {
					t.Errorf("%s%s: the report of %q names a line, so add blames", root, name, line)
				}
			}
		}
	}
}

// printedVersion changes with any change of the model's source, so a transcript has a placeholder for it.
var printedVersion = regexp.MustCompile(`\b[0-9a-f]{8}-[0-9a-f]{8}\b`)

// exits runs a command in the script's directory, and asserts its exit status: exits STATUS mirrorsim ARGUMENT...
func exits(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 || args[1] != "mirrorsim" {
		ts.Fatalf("usage: exits STATUS mirrorsim ARGUMENT...")
	}
	packageDir, err := os.Getwd()
	ts.Check(err)
	ts.Check(os.Chdir(ts.MkAbs(".")))
	status, out, diag := command(args[2:]...)
	ts.Check(os.Chdir(packageDir))

	fmt.Fprint(ts.Stdout(), printedVersion.ReplaceAllString(out, "VERSION"))
	fmt.Fprint(ts.Stderr(), printedVersion.ReplaceAllString(diag, "VERSION"))
	if strconv.Itoa(status) != args[0] {
		ts.Fatalf("the exit status is %d, want %s", status, args[0])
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
