package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// maxReportWords limits the default report of a failing runbook.
const maxReportWords = 250

var (
	// sentenceEnd is a full stop, or a line break that is not a wrap.
	sentenceEnd = regexp.MustCompile(`\.\s+|\n {0,3}\b`)
	// keyEvents are shown after a violation that no line of the runbook has led to. They are a table, and not prose.
	keyEvents = regexp.MustCompile(`(?s)\n\n(Key events|Logs at).*?\n\n`)
	// aboutAllRuns is what the verdict adds to the report of one run. It must be whole, so the limit does not count it.
	aboutAllRuns = regexp.MustCompile(`(?m)^To accept this, .*\n(  .*\n)+|^This failure is in .*\n|; exempt from the runbook checks .*`)
)

// checkConcise returns an error unless a default report begins with the file, is short, and repeats no sentence.
func checkConcise(file, report string) error {
	if !strings.HasPrefix(report, file+":") {
		return fmt.Errorf("the report does not begin with the file:\n%s", report)
	}
	prose := aboutAllRuns.ReplaceAllString(keyEvents.ReplaceAllString(report, "\n"), "")
	if n := len(strings.Fields(prose)); n > maxReportWords {
		return fmt.Errorf("the report has %d words, want at most %d:\n%s", n, maxReportWords, report)
	}
	seen := map[string]bool{}
	for _, sentence := range sentenceEnd.Split(prose, -1) {
		words := strings.Fields(sentence)
		if sentence = strings.Join(words, " "); seen[sentence] && len(words) > 3 {
			return fmt.Errorf("the report repeats %q:\n%s", sentence, report)
		}
		seen[sentence] = true
	}
	return nil
}

func TestReportLayoutOfFailingRunbooks(t *testing.T) {
	sweeps(t)
	files, err := filepath.Glob("testdata/problems/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			code, out, diag := command("run", "--seeds", "2", file)
			if code != 1 || diag != "" {
				t.Errorf("exit %d, and on stderr: %s", code, diag)
			}
			noError(t, checkConcise(file, out))
			golden := strings.TrimSuffix(file, ".scn") + ".golden"
			if *update {
				noError(t, os.WriteFile(golden, []byte(out), 0o600))
			}
			if diff := cmp.Diff(contentOf(t, golden), out); diff != "" {
				t.Errorf("the report has changed; if that is intended, run make generate (-want +got):\n%s", diff)
			}
		})
	}
}

// defaultReport returns the exit status and the output of a command on the default schedule, and the name that the output has for the file.
// If the file's transcript asserts them, the command is not run again.
func defaultReport(x transcript, line, file string) (status int, name, out string) {
	line += " --seeds 0"
	if status, out, ok := x.stored(line); ok {
		return status, "runbook.scn", out
	}
	status, out, _ = command(append(strings.Fields(line), file)...)
	return status, file, out
}

func TestEveryFailingRunbookHasAShortReportWhoseEditsWork(t *testing.T) {
	sweeps(t)
	top, _ := filepath.Glob("testdata/*/*.scn") // the patterns are valid
	nested, _ := filepath.Glob("testdata/*/*/*.scn")
	files, transcripts := map[string]string{}, map[string]transcript{} // by the name of the subtest
	for _, file := range append(top, nested...) {
		files[file] = file
	}
	for _, root := range []string{shortTranscripts, longTranscripts} {
		for name, x := range readTranscripts(t, root) {
			if runbook, ok := x.files["runbook.scn"]; ok {
				files[root+name], transcripts[root+name] = runbookFile(t, runbook), x
			}
		}
	}
	failing, offers := 0, 0
	for name, file := range files {
		if s, err := load(file); err != nil || len(s.Wrong) > 0 || s.Finding != nil || filepath.Base(filepath.Dir(file)) == "long" {
			continue
		}
		if filepath.Base(file) == "generated.scn" { // a stored output of a sweep, and no runbook
			continue
		}
		code, printedName, out := defaultReport(transcripts[name], "run", file)
		offers += len(offer.FindAllString(out, -1))
		if code == 1 {
			failing++
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if checkOffers(t, file, out, "0"); code != 1 {
				return
			}
			noError(t, checkConcise(printedName, out))
			_, printedName, out = defaultReport(transcripts[name], "scenarios verify", file)
			noError(t, checkConcise(printedName, out))
		})
	}
	if t.Logf("%d runbooks fail, and the reports have %d offers", failing, offers); failing < 100 || offers < 100 {
		t.Error("want at least 100 of each")
	}
}
