package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"mirrorsim/scenarios/format"
)

var (
	firstEditSeed = flag.Uint64("edits.from", 0, "first seed of TestEditedRunbooks")
	editSeeds     = flag.Uint64("edits.count", 0, "number of seeds of TestEditedRunbooks (default: one for each example)")
	finishEvery   = flag.Uint64("edits.finish", 21, "TestEditedRunbooks interrupts no command for the seeds that are multiples of this")
)

// patience limits the cost of the other seeds: explaining one failure takes hundreds of runs.
const patience = 120 * time.Millisecond

// A runbook with a forgotten, repeated or misplaced line is ordinary input, so every command must answer it.
func TestEditedRunbooks(t *testing.T) {
	sweeps(t)
	examples, err := filepath.Glob("../../docs/examples/runbooks/*.scn")
	if err != nil || len(examples) == 0 {
		t.Fatalf("no example runbooks: %v", err)
	}
	count := cmp.Or(*editSeeds, uint64(len(examples)))
	for seed := *firstEditSeed; seed < *firstEditSeed+count; seed++ {
		example := examples[seed%uint64(len(examples))]
		t.Run(fmt.Sprint(seed, "-", filepath.Base(example)), func(t *testing.T) {
			text := editedRunbook(scaledDown(contentOf(t, example)), seed)
			if checkCommandsAnswer(t, runbookFile(t, text), seed%*finishEvery == 0); t.Failed() {
				t.Logf("repeat with -edits.from %d -edits.count 1 -edits.finish 1; the runbook is:\n%s", seed, text)
			}
		})
	}
}

var (
	clusterSizes = regexp.MustCompile(`\b(brokers|replicas)=\d+`)
	plainWait    = regexp.MustCompile(`(?m)^until \S+( \S+){0,2}$`)
)

// scaledDown gives each cluster one broker, and shortens the waits, because most of the cost is polling in a wait that is never met.
func scaledDown(runbook string) string {
	return plainWait.ReplaceAllString(clusterSizes.ReplaceAllString(runbook, "$1=1"), "$0 within 90s")
}

// editedRunbook drops, repeats or swaps statements one to three times. It draws again until the result parses.
func editedRunbook(text string, seed uint64) string {
	statements := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return line == "" || line[0] == '#' })
	random := rand.New(rand.NewPCG(seed, 0))
	for {
		lines := slices.Clone(statements)
		for range 1 + random.IntN(3) {
			i, k := random.IntN(len(lines)), random.IntN(len(lines))
			switch random.IntN(3) {
			case 0:
				lines = slices.Delete(lines, i, i+1)
			case 1:
				lines = slices.Insert(lines, k, lines[i])
			default:
				lines[i], lines[k] = lines[k], lines[i]
			}
		}
		edited := strings.Join(lines, "\n") + "\n"
		if _, err := format.Parse("edited.scn", []byte(edited)); err == nil && !slices.Equal(lines, statements) {
			return edited
		}
	}
}

// checkCommandsAnswer requires that no command crashes on a file, and that none passes it silently if its run reaches the bound on
// work. Unless toTheEnd is set, a command that takes longer than patience is interrupted, as by Ctrl-C.
func checkCommandsAnswer(t *testing.T, file string, toTheEnd bool) {
	t.Helper()
	const bound = "bound on its work"
	code, out, diag := command("run", "--seeds", "1", "--json", file)
	var run struct {
		ReachedBound bool `json:"reached_bound"`
	}
	if err := json.Unmarshal([]byte(out), &run); err != nil || code == exitInternal {
		t.Fatalf("run: exit %d, %v\n%s", code, err, diag)
	}
	if run.ReachedBound && (code == 0 || !strings.Contains(out, bound)) {
		t.Errorf("run: exit %d, although it reached the bound\n%s", code, out)
	}
	for _, line := range []string{"scenarios verify --seeds 1 --allow-known", "explain --runs 30", "shrink --runs 30"} {
		ctx, interrupt := context.WithCancel(t.Context())
		if !toTheEnd {
			time.AfterFunc(patience, interrupt)
		}
		var text bytes.Buffer
		code := execute(ctx, append(strings.Fields(line), file), &text, &text)
		interrupt()
		announced := strings.Contains(text.String(), bound) || strings.Contains(text.String(), "no-hot-loop")
		if code == exitInternal || run.ReachedBound && code == 0 && !announced {
			t.Errorf("%s: exit %d\n%s", line, code, &text)
		}
	}
}
