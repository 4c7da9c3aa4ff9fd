package main

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/scenarios/sweep"
)

// failingSeed is a seed with light faults, and what explain says of it. Plain delta debugging ends at a file that has another cause, or
// that still fails with the fixes.
type failingSeed struct {
	protocol string
	seed     int
	finding  string
	fixes    string
}

var (
	electionInStopping = failingSeed{"aligned", 7102, "election-in-stopping", "epoch-source=log"}
	stopThatRunsAgain  = failingSeed{"aligned", 88133, "stop-that-runs-again", "marker-rerun=keep-longest"}
	consumerAhead      = failingSeed{"start-stop", 5500, "consumer-ahead-of-the-epoch", "epoch-floor=fenced-exactly"}
	startedBothWays    = failingSeed{"start-stop", 5505, "started-both-ways",
		"epoch-floor=fenced-exactly reverse-check=checked discovery=skip-copies"}
	consumerAheadAndRerun = failingSeed{"start-stop", 5511, "consumer-ahead-of-the-epoch",
		"marker-rerun=keep-longest epoch-floor=fenced-exactly"}
)

func (x failingSeed) String() string { return fmt.Sprint(x.protocol, " ", x.seed) }

// minimized runs a command that writes a minimized file of the seed, and returns that file.
func (x failingSeed) minimized(t *testing.T, line string, exit int) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "small.scn")
	wantText(t, fmt.Sprintf("%s --seed %d --faults light --protocol %s -o %s", line, x.seed, x.protocol, file), exit, "")
	return file
}

// requireCause requires that a file has the seed's cause, and passes with the seed's fixes.
func (x failingSeed) requireCause(t *testing.T, file string) {
	t.Helper()
	wantText(t, "explain "+file, 0, "", `^VIOLATED [^|]*? Reproduce: \S+ run \S+ --protocol \S+ Finding: `+x.finding+":")
	wantText(t, "run "+file+" --set "+strings.ReplaceAll(x.fixes, " ", " --set "), 0, "")
}

func TestShrinkKeepsTheCause(t *testing.T) {
	sweeps(t)
	for _, x := range []failingSeed{electionInStopping, stopThatRunsAgain, consumerAheadAndRerun} {
		t.Run(x.String(), func(t *testing.T) { x.requireCause(t, x.minimized(t, "shrink", 0)) })
	}
	t.Run(startedBothWays.String(), func(t *testing.T) { // its first violation has another cause
		startedBothWays.requireCause(t, startedBothWays.minimized(t, "shrink --property loss-accounted", 0))
	})
}

func TestShrinkKeepsTheCauseIfItStopsEarly(t *testing.T) {
	sweeps(t)
	file := electionInStopping.minimized(t, "shrink --runs 50", exitUnknown)
	electionInStopping.requireCause(t, file)
	steps := regexp.MustCompile(`from (\d+) steps .* to (\d+) steps`).FindStringSubmatch(contentOf(t, file))
	if steps == nil || steps[1] == steps[2] {
		t.Errorf("the file is no smaller than the original: %q", steps)
	}
}

func TestExplainWritesAFileThatPassesWithItsFixes(t *testing.T) {
	sweeps(t)
	consumerAhead.requireCause(t, consumerAhead.minimized(t, "explain", 0))
}

func TestASweepKeepsTheCause(t *testing.T) {
	sweeps(t)
	x := stopThatRunsAgain
	line := fmt.Sprintf("sweep --json --count 1 --seed-start %d --faults light --protocol %s", x.seed, x.protocol)
	_, out, _ := command(strings.Fields(line)...)
	var report sweep.SweepReport
	noError(t, json.Unmarshal([]byte(out), &report))
	if len(report.Failures) != 1 {
		t.Fatalf("%d groups of failures, want 1", len(report.Failures))
	}
	x.requireCause(t, runbookFile(t, report.Failures[0].Shrunk))
}
