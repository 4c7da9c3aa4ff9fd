package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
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
	// runHash changes with any change of the model.
	runHash = regexp.MustCompile(`\(\d+\s+events\s[^)]*\)`)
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
			golden, got := strings.TrimSuffix(file, ".scn")+".golden", runHash.ReplaceAllString(out, "(...)")
			if *update {
				noError(t, os.WriteFile(golden, []byte(got), 0o600))
			}
			if diff := cmp.Diff(contentOf(t, golden), got); diff != "" {
				t.Errorf("the report has changed; if that is intended, run make generate (-want +got):\n%s", diff)
			}
		})
	}
}

// storedRunbooks returns the files of the runbooks in testdata, by the name of a subtest.
func storedRunbooks(t *testing.T) map[string]string {
	t.Helper()
	top, _ := filepath.Glob("testdata/*/*.scn") // the patterns are valid
	nested, _ := filepath.Glob("testdata/*/*/*.scn")
	files := map[string]string{}
	for _, file := range append(top, nested...) {
		if filepath.Base(file) != "generated.scn" && filepath.Base(filepath.Dir(file)) != "long" { // a sweep has stored the former
			files[file] = file
		}
	}
	for _, root := range []string{shortTranscripts, longTranscripts} {
		for name, runbook := range transcriptRunbooks(t, root) {
			files[root+name] = runbookFile(t, runbook)
		}
	}
	maps.DeleteFunc(files, func(_, file string) bool {
		s, err := load(file)
		return err != nil || len(s.Wrong) > 0 || s.Finding != nil
	})
	return files
}

func TestEveryFailingRunbookHasAShortReportWhoseEditsWork(t *testing.T) {
	sweeps(t)
	var failing, pasted atomic.Int32
	t.Cleanup(func() {
		if t.Logf("%d runbooks fail, with %d offers", failing.Load(), pasted.Load()); failing.Load() < 100 || pasted.Load() < 100 {
			t.Error("want at least 100 of each")
		}
	})
	for name, file := range storedRunbooks(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			code, out, _ := command("run", "--seeds", "0", file)
			pasted.Add(checkOffers(t, file, out, "0"))
			if code == 1 {
				failing.Add(1)
				noError(t, checkConcise(file, out))
				_, out, _ = command("scenarios", "verify", "--seeds", "0", file)
				noError(t, checkConcise(file, out))
			}
		})
	}
}
