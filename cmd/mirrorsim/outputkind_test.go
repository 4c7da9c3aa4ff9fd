//go:build unix

package main

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

const (
	handWritten = "scenario mine\ncluster east brokers=1\n"
	flawedF4    = "F4 --protocol start-stop --set marker=none"
	failedSweep = "sweep --count 1 --seed-start 3 --faults light --protocol aligned --shrink-runs 3"
)

// releasedOutputs returns the files that commit 7016d324 wrote, by name.
func releasedOutputs(t *testing.T) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, name := range []string{
		"run.rec", "history.jsonl.gz", "run.html.gz", "index.html.gz", "diagram.html.gz", "shrunk.scn", "explored.scn",
	} {
		files[strings.TrimSuffix(name, ".gz")] = storedText(t, "testdata/outputs/"+name)
	}
	return files
}

// wantRefusal checks that a command line exits 2, prints no result, and leaves the file as it is.
func wantRefusal(t *testing.T, line, file, why string) {
	t.Helper()
	before := contentOf(t, file)
	code, out, diag := command(strings.Fields(line)...)
	if code != exitBadInput || out != "" || !strings.Contains(diag, file) || !strings.Contains(diag, why) {
		t.Errorf("%s: exit %d, want 2 and only an error about %s with %q:\n%.300s\n%s", line, code, file, why, out, diag)
	}
	if contentOf(t, file) != before {
		t.Errorf("%s changed %s", line, file)
	}
}

// currentOutputs returns one file of each kind that this build writes, by name.
func currentOutputs(t *testing.T) map[string]string {
	t.Helper()
	dir := t.TempDir() + "/"
	wantExit(t, 0, "run --record "+dir+"run.rec --history "+dir+"history.jsonl --report "+dir+"run.html", "")
	wantExit(t, 0, "shrink "+flawedF4+" -o "+dir+"shrunk.scn", "")
	wantExit(t, 1, "explore "+flawedF4+" --departures 0 -o "+dir+"explored.scn", "")
	wantExit(t, 0, "sweep --count 1 --protocol hardened --report "+dir, "")
	wantExit(t, 1, strings.Join(unexplained, " ")+" --pictures "+dir, "")
	files := map[string]string{}
	for _, name := range []string{"run.rec", "history.jsonl", "run.html", "index.html", "T4-B-t-0.html", "shrunk.scn", "explored.scn"} {
		files[name] = contentOf(t, dir+name)
	}
	return files
}

func TestOutputReplacesOnlyItsOwnKind(t *testing.T) {
	sweeps(t)
	files := currentOutputs(t)
	for name, content := range releasedOutputs(t) { // without a checksum, nothing shows that they are unedited
		files["released-"+name] = content
	}
	maps.Copy(files, map[string]string{
		"mine.scn":        handWritten,
		"mine-shrunk.scn": "scenario mine-shrunk\ncluster east brokers=1\n",
		"site.html":       "<!doctype html>\n<html lang=\"en\">\n<title>Notes on mirrorsim</title>\n",
		"theirs.jsonl":    `{"schema":"mirrorsim.history/1","about":"our brokers"}` + "\n",
		"notes.txt":       "\n",
	})
	scenarios := []string{"shrunk.scn", "explored.scn"}
	for _, c := range []struct {
		line string
		exit int
		own  []string
	}{
		{"run --quiet --record ", 0, []string{"run.rec"}},
		{"run --quiet --history ", 0, []string{"history.jsonl"}},
		{"run --quiet --report ", 0, []string{"run.html"}},
		{"shrink " + flawedF4 + " -o ", 0, scenarios},
		{"explain abort-that-failed --protocol aligned --runs 1 -o ", 0, scenarios},
		{"explore " + flawedF4 + " --departures 0 -o ", 1, scenarios},
	} {
		t.Run(c.line, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for name, content := range files {
				saveAs(t, name, content)
				if !slices.Contains(c.own, name) {
					wantRefusal(t, c.line+name, name, "will not replace")
				}
			}
			saveAs(t, "empty", "")
			for _, name := range append([]string{"empty", "new", "new", os.DevNull}, c.own...) {
				wantExit(t, c.exit, c.line+name, "")
			}
			if contentOf(t, "empty") == "" {
				t.Error("the empty file was not written")
			}
			noError(t, os.Chmod("new", 0o444))
			wantRefusal(t, c.line+"new", "new", "read-only")
		})
	}
}

func TestEditedScenarioIsNotReplaced(t *testing.T) {
	sweeps(t)
	released := releasedOutputs(t)["shrunk.scn"]
	t.Chdir(t.TempDir())
	const shrink = "shrink " + flawedF4 + " -o small.scn"
	wantExit(t, 0, shrink, "")
	current := contentOf(t, "small.scn")
	edits := func(text string) []string {
		return []string{
			text + "wait 1s\n",
			text + "# Ask the team about this.\n",
			strings.Replace(text, "scenario F4-shrunk", "scenario mine", 1),
			strings.Replace(text, "brokers=2", "brokers=2 # as in production", 1),
			text[strings.Index(text, "scenario F4-shrunk"):],
		}
	}
	for _, edited := range slices.Concat(edits(released), edits(current), []string{strings.Replace(current, "brokers=2", "brokers=3", 1)}) {
		saveAs(t, "small.scn", edited)
		wantRefusal(t, shrink, "small.scn", "not an unedited scenario")
	}
	saveAs(t, "small.scn", current)
	wantExit(t, 0, "scenarios fmt -w small.scn", "")
	wantExit(t, 1, "explore small.scn --departures 0 -o again.scn", "")
	if n := strings.Count(contentOf(t, "again.scn"), "checksum"); n != 1 {
		t.Errorf("a scenario that is derived from a written one has %d checksums", n)
	}
	wantExit(t, 0, shrink, "")
}

func TestRewritingRefusesAReadOnlyFile(t *testing.T) {
	t.Chdir(t.TempDir())
	const resume = "sweep --protocol hardened --resume soak.jsonl --count "
	wantExit(t, 0, resume+"1", "")
	saveAs(t, "a.scn", "scenario   a")
	saveAs(t, "b.scn", "scenario   b")
	noError(t, os.Chmod("soak.jsonl", 0o444))
	noError(t, os.Chmod("b.scn", 0o444))
	wantRefusal(t, resume+"2", "soak.jsonl", "read-only")
	wantRefusal(t, "scenarios fmt -w a.scn b.scn", "b.scn", "read-only")
	if contentOf(t, "a.scn") != "scenario   a" {
		t.Error("a.scn was rewritten")
	}
}

func TestDirectoryEntriesAreCheckedBeforeTheRun(t *testing.T) {
	sweeps(t)
	released := releasedOutputs(t)
	t.Chdir(t.TempDir())
	_, shard, _ := command(strings.Fields(failedSweep + " --shard 0/1 --json")...)
	saveAs(t, "shard.json", shard)
	for line, wantEntries := range map[string]int{failedSweep + " --report ": 3, "merge shard.json --report ": 3} {
		dir := t.TempDir()
		wantExit(t, 1, line+dir, "")
		entries, err := filepath.Glob(filepath.Join(dir, "*"))
		if err != nil || len(entries) != wantEntries {
			t.Fatalf("%s wrote %v: %v", line, entries, err)
		}
		for _, entry := range entries {
			written := contentOf(t, entry)
			for _, foreign := range []string{handWritten, released["diagram.html"], "# Mine.\n" + written} {
				saveAs(t, entry, foreign)
				wantRefusal(t, line+dir, entry, "will not replace")
			}
			saveAs(t, entry, written)
			noError(t, os.Chmod(entry, 0o444))
			wantRefusal(t, line+dir, entry, "read-only")
			noError(t, os.Chmod(entry, 0o644))
			noError(t, os.Rename(entry, entry+".moved"))
			noError(t, os.Symlink(entry+".moved", entry))
			wantRefusal(t, line+dir, entry, "not a regular file")
			noError(t, os.Rename(entry+".moved", entry))
		}
		for _, name := range []string{"mine.scn", "mine-seed-3.scn", "failover-2024.scn", "about.html"} {
			saveAs(t, filepath.Join(dir, name), handWritten)
		}
		wantExit(t, 1, line+dir, "")
	}
}

func TestReportKeepsFilesWithoutAChecksum(t *testing.T) {
	sweeps(t)
	released := releasedOutputs(t)
	t.Chdir(t.TempDir())
	entries := map[string]string{"index.html": "index.html", "exact-cut-seed-3.html": "run.html", "exact-cut-seed-3.scn": "shrunk.scn"}
	for name, fixture := range entries {
		saveAs(t, name, released[fixture])
		wantRefusal(t, failedSweep+" --report .", name, "no valid checksum")
		noError(t, os.Remove(name))
	}
	wantExit(t, 0, "run --report index.html", "")
	wantRefusal(t, failedSweep+" --report .", "index.html", "not an unedited index of a sweep")
	wantExit(t, 1, failedSweep+" --report below", "") // the index above it does not matter
}

func TestDiagramTakesAFreeName(t *testing.T) {
	t.Chdir(t.TempDir())
	line := strings.Join(unexplained, " ") + " --pictures ."
	wantExit(t, 1, line, "Diagram: T4-B-t-0.html")
	edited := strings.Replace(contentOf(t, "T4-B-t-0.html"), "</body>", "<p>My note</body>", 1)
	noError(t, os.Chmod("T4-B-t-0.html", 0o444))
	saveAs(t, "T4-B-t-0-2.html", handWritten)
	saveAs(t, "T4-B-t-0-3.html", edited)
	wantExit(t, 1, line, "Diagram: T4-B-t-0-4.html")
	wantExit(t, 1, line, "Diagram: T4-B-t-0-4.html")
	if contentOf(t, "T4-B-t-0-2.html") != handWritten || contentOf(t, "T4-B-t-0-3.html") != edited {
		t.Error("a diagram replaced another file")
	}
}

func TestReportRespectsTheUmask(t *testing.T) {
	t.Chdir(t.TempDir())
	defer syscall.Umask(syscall.Umask(0o007))
	wantExit(t, 0, "sweep --count 1 --protocol hardened --report pages --resume soak.jsonl", "")
	for name, want := range map[string]os.FileMode{"pages": 0o770, "pages/index.html": 0o660, "soak.jsonl": 0o660} {
		info, err := os.Stat(name)
		noError(t, err)
		if info.Mode().Perm() != want {
			t.Errorf("%s has mode %v, want %v", name, info.Mode().Perm(), want)
		}
	}
}
