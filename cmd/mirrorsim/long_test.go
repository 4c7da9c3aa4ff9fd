package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/report"
)

const longInputs = "testdata/long/"

// runReport returns the exit code and the JSON of a run, and what it wrote to stderr.
func runReport(t *testing.T, file string) (code int, rep *report.Run, diag string) {
	t.Helper()
	code, out, diag := command("run", "--json", file)
	if err := json.Unmarshal([]byte(out), &rep); err != nil {
		t.Fatalf("%v\n%s%s", err, out, diag)
	}
	return code, rep, diag
}

func TestLongWaitsAreSkipped(t *testing.T) {
	for name, skipped := range map[string]string{
		"start-while-the-source-is-down": "23h",
		"sync-every-ten-minutes":         "1d23h",
		"two-brokers-down-overnight":     "15h",
	} {
		wantText(t, "run --quiet --verbose --seeds 0 "+longInputs+name+".scn", 0, "slow", "holds: .* of which "+skipped+`\w* was idle`)
	}
}

func TestManyGroupsGetAVerdict(t *testing.T) {
	sweeps(t)
	wantText(t, "run --quiet "+longInputs+"twenty-groups.scn", 0, "slow", "No record was lost", "holds: ")
}

func TestAMonthWithTwoBrokersDownOutlastsRetention(t *testing.T) {
	sweeps(t)
	text := strings.Replace(contentOf(t, longInputs+"two-brokers-down-overnight.scn"), "wait 16h", "wait 30d", 1)
	wantText(t, "run --quiet --verbose "+runbookFile(t, text), 1, "slow", "the records expired on east", `of which 29d23h\w* was idle`)
}

func TestALargeRunbookStaysForAMonth(t *testing.T) {
	sweeps(t)
	var clients, reads strings.Builder
	for i := range 50 {
		fmt.Fprintf(&clients, "client g%d group on east\n", i)
		fmt.Fprintf(&reads, "consume g%d east/t-%d\n", i, i)
	}
	text := `scenario large
protocol aligned
cluster east brokers=3
cluster west brokers=3
topic t on east partitions=100 replicas=3
client p producer on east
mirror m from east to west
` + clients.String() + "start t in m\nproduce p east/t-0 3\n" + reads.String() + "wait 30d\nexpect no-loss\n"
	wantText(t, "run --quiet "+runbookFile(t, text), 0, "cut short", "holds: ")
}

func TestASwappedACLIsKnownAndGetsOneNotice(t *testing.T) {
	sweeps(t)
	code, out, diag := command("scenarios", "verify", "--allow-known", longInputs+"acl-long-stay.scn")
	wantInOrder(t, out, "gets 3 seeds instead of 20")
	if code != 0 || !strings.Contains(out, "KNOWN acl-that-changes-sides") || strings.Contains(out, "slow") {
		t.Errorf("exit %d\n%s", code, out)
	}
	for _, want := range []string{".scn:19: wait 48h: this wait is slow", "ACL topic:orders support read", "acl-sync=included"} {
		if strings.Count(diag, want) != 1 {
			t.Errorf("want %q once in\n%s", want, diag)
		}
	}
}

// The run is repeated under seeds, and again for the events of its report.
func TestALargeRunbookGetsThreeSeedsAndOneNotice(t *testing.T) {
	sweeps(t)
	_, out, diag := command("run", longInputs+"acl-long-stay.scn")
	wantInOrder(t, out, "gets 3 seeds instead of 20", "of 5 runs failed")
	if strings.Count(diag, "this wait is slow") != 1 {
		t.Errorf("want one notice in\n%s", diag)
	}
}

// Both mirrors copy a topic here, so they would swap the ACL under acl-sync=included too.
func TestTheNoticeNamesNoFixThatWouldNotHelp(t *testing.T) {
	sweeps(t)
	text := contentOf(t, longInputs+"acl-long-stay.scn")
	text = strings.Replace(text, "client p", "topic audit on west partitions=1 replicas=3\nclient p", 1)
	text = strings.Replace(text, "stop orders in out\nuntil writable west/orders\n", "start audit in back\nwait 30s\n", 1)
	_, rep, diag := runReport(t, runbookFile(t, text))
	if rep.ReachedBound || !strings.Contains(diag, "this wait is slow") || strings.Contains(diag, "acl-sync") {
		t.Errorf("cut short: %q\n%s", rep.CutShort, diag)
	}
}

// interruptAt is a writer that acts like Ctrl-C once it has been given a certain text.
type interruptAt struct {
	text   string
	cancel context.CancelFunc
	got    bytes.Buffer
}

func (w *interruptAt) Write(p []byte) (int, error) {
	n, err := w.got.Write(p)
	if strings.Contains(w.got.String(), w.text) {
		w.cancel()
	}
	return n, err
}

// interruptedAt runs a command line, and interrupts it when it prints the text to either stream.
func interruptedAt(t *testing.T, text string, args ...string) (code int, out, diag string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o, d := &interruptAt{text: text, cancel: cancel}, &interruptAt{text: text, cancel: cancel}
	code = execute(ctx, args, o, d)
	return code, o.got.String(), d.got.String()
}

// interruptOnceWritten is a context that acts like Ctrl-C as soon as a file exists.
type interruptOnceWritten struct {
	context.Context
	cancel context.CancelFunc
	path   string
}

func (c interruptOnceWritten) Err() error {
	if _, err := os.Stat(c.path); err == nil {
		c.cancel()
	}
	return c.Context.Err()
}

// The history is written between the run and the search for its finding.
func TestAnInterruptedSearchForTheFindingIsInconclusive(t *testing.T) {
	history := filepath.Join(t.TempDir(), "run.jsonl")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var out, diag bytes.Buffer
	f, c := &runFlags{json: new(true), historyTo: history}, &cobra.Command{}
	f.what.add(c)
	f.what.policy.add(c)
	noError(t, c.ParseFlags([]string{"--protocol", "aligned", "--allow-known"}))
	f.what.name = "abort-that-failed"
	ended := f.run(interruptOnceWritten{ctx, cancel, history}, &out, &diag) // execute would wrap the context, and never call its Err
	var rep report.Run
	if err := json.Unmarshal(out.Bytes(), &rep); err != nil || !errors.Is(ended, status(exitUnknown)) || rep.Verdict != "unknown" ||
		!strings.Contains(diag.String(), "interrupted while looking for the known findings") {
		t.Errorf("%v, %v\n%s%s", ended, err, &out, &diag)
	}
}

// A sweep prints its result before it writes the pages.
func TestAnInterruptedSweepRepeatsNoRunForItsReport(t *testing.T) {
	dir := t.TempDir()
	code, _, diag := interruptedAt(t, "violated", "sweep", "--count", "6", "--faults", "light", "--protocol", "aligned", "--no-shrink",
		"--report", dir)
	files, err := os.ReadDir(dir)
	if err != nil || code != 1 || len(files) != 1 || !strings.Contains(diag, "interrupted") {
		t.Fatalf("exit %d, %v, files %v\n%s", code, err, files, diag)
	}
	index := contentOf(t, filepath.Join(dir, "index.html"))
	if !strings.Contains(index, "mirrorsim run --seed") || strings.Contains(index, `href=""`) || strings.Contains(index, "Known findings") {
		t.Errorf("the index must list the failures, without pages or findings:\n%s", index)
	}
}
