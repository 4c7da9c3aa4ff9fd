package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// sleepyRunbook passes on every schedule with a fast mirror.
const sleepyRunbook = "testdata/slow/sleep-before-stop.scn"

// blamesTheSleep matches the paragraph that blames the sleep of sleepyRunbook, in a file that has its steps.
func blamesTheSleep(t *testing.T, file string) string {
	t.Helper()
	line := 1 + slices.Index(strings.Split(contentOf(t, file), "\n"), "wait 5m")
	blame := fmt.Sprintf("%s:%d: `wait 5m` relies on a fast mirror: ", file, line)
	return regexp.QuoteMeta(blame) + `[^.]*\. The failure needs a lagging mirror\.`
}

func TestTheJSONMarksTheSlowRun(t *testing.T) {
	got := commandJSON[map[string]any](t, "run", sleepyRunbook, "--seeds", "1")
	if seed, present := got["seed"]; !present || seed != nil || got["slow"] != true {
		t.Errorf("the seed is %v and slow is %v, want null and true", seed, got["slow"])
	}
	for _, flags := range [][]string{{"--seeds", "0"}, {"--seed", "1"}} {
		if slow, present := commandJSON[map[string]any](t, append([]string{"run", sleepyRunbook}, flags...)...)["slow"]; present {
			t.Errorf("%v: slow is %v", flags, slow)
		}
	}
}

func TestTheOutputsDescribeTheSlowRun(t *testing.T) {
	dir := t.TempDir()
	recording, page := filepath.Join(dir, "run.rec"), filepath.Join(dir, "run.html")
	want := outcomeOf(t, "run "+sleepyRunbook+" --seed slow", 1)
	if got := outcomeOf(t, "run "+sleepyRunbook+" --seeds 1 --record "+recording+" --report "+page, 1); got.Hash != want.Hash {
		t.Errorf("got %+v, want the run of %+v", got, want)
	}

	if got := outcomeOf(t, "run --replay "+recording, 1); got.Hash != want.Hash || !got.Replay.Same {
		t.Errorf("the replay is another run: %+v", got)
	}
	wantText(t, "run --replay "+recording, 1, "", blamesTheSleep(t, recording))

	html := contentOf(t, page)
	for _, text := range []string{`">not as expected</span></h1>`, "Not mirrored before the failover", want.Reproduce} {
		if !strings.Contains(html, text) {
			t.Errorf("the page lacks %q", text)
		}
	}
}

func TestAMinimizedSlowRunKeepsItsLag(t *testing.T) {
	small := filepath.Join(t.TempDir(), "small.scn")
	wantExit(t, 0, "shrink "+sleepyRunbook+" -o "+small, "Shrunk")
	wantText(t, "run "+small, 1, "", "^"+blamesTheSleep(t, small), "10 records of east/orders, missing from west")
}

func TestExplainFindsTheSlowRun(t *testing.T) {
	sweeps(t)
	for _, flags := range []string{" --seeds 1", " --seed slow"} {
		wantText(t, "explain "+sleepyRunbook+flags, 1, "known: ",
			"^"+blamesTheSleep(t, sleepyRunbook), "HARM records-lost .* Reproduce: mirrorsim run [^ ]+ --seed slow ")
	}
}
