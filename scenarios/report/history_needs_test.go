package report

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/linearize"
	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/history"
	"mirrorsim/scenarios/runner"
)

// readHistory is a history that can be judged again and again.
type readHistory struct {
	topology ledger.Topology
	lines    []history.Line
	kinds    [event.Kinds]bool // that it has
}

func readAll(t *testing.T, text []byte) *readHistory {
	t.Helper()
	r, err := history.NewReader("history", bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	h := &readHistory{topology: r.Topology()}
	for {
		l, err := r.Next()
		if err == io.EOF {
			return h
		}
		if err != nil {
			t.Fatal(err)
		}
		if l.Event != nil {
			e := *l.Event
			l.Event = &e
			h.kinds[e.Kind] = true
		}
		h.lines = append(h.lines, l)
	}
}

// judge judges the history as if it had no event of that kind; 0: as it is.
func (h *readHistory) judge(t *testing.T, without event.Kind) map[string]property.Verdict {
	t.Helper()
	suite, err := checkers.NewSuite(h.topology)
	if err != nil {
		t.Fatal(err)
	}
	cross := linearize.NewCrossCheck(h.topology)
	for _, l := range h.lines {
		switch {
		case l.Live != nil:
			suite.JudgeLive(l.Live.Core, l.Live.Bound, l.Live.Waits)
		case l.Event != nil && l.Event.Kind != without:
			suite.Observe(l.Event)
			cross.Observe(l.Event)
		}
	}
	suite.Finish()
	v, _ := cross.Verdict(uint64(len(h.lines)))
	all := map[string]property.Verdict{}
	for _, x := range append(suite.Verdicts(), v) {
		all[x.Property] = x
	}
	return all
}

// historiesOfTheCatalogue are the histories of its cases, calm and with their wrong lines.
func historiesOfTheCatalogue(t *testing.T) (list []*readHistory) {
	t.Helper()
	for _, f := range catalogue.All() {
		s, err := f.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range designsOf(t, s) {
			_, text, _ := runWithHistory(t, s, runner.Options{Protocol: d.Config})
			list = append(list, readAll(t, text))
		}
	}
	return list
}

// baseKinds are needed by so many properties that the manual lists them once.
var baseKinds = []string{"topic-created", "partition-changed", "became-leader", "appended", "truncated", "high-watermark", "state-stored"}

// neededKinds returns, for each property, the other event kinds without which it is never checked or gets a wrong verdict.
func neededKinds(t *testing.T, histories []*readHistory) map[string][]string {
	t.Helper()
	whole := make([]map[string]property.Verdict, len(histories))
	exercised := map[string]bool{}
	for i, h := range histories {
		whole[i] = h.judge(t, 0)
		for p, v := range whole[i] {
			exercised[p] = exercised[p] || v.Occasions > 0
		}
	}
	needed := map[string][]string{}
	for k := event.Kind(1); int(k) < event.Kinds; k++ {
		if slices.Contains(baseKinds, k.String()) {
			continue
		}
		checked, wrong := map[string]bool{}, map[string]bool{}
		for i, h := range histories {
			got := whole[i]
			if h.kinds[k] {
				got = h.judge(t, k)
			}
			for p, v := range got {
				if v.Occasions > 0 {
					checked[p] = true
					wrong[p] = wrong[p] || (v.Count > 0) != (whole[i][p].Count > 0)
				}
			}
		}
		for p := range exercised {
			if wrong[p] || exercised[p] && !checked[p] {
				needed[p] = append(needed[p], k.String())
			}
		}
	}
	return needed
}

// TestPagesNeededEvents compares the manual's table with the effect of omitting each event kind from the catalogue's histories.
func TestPagesNeededEvents(t *testing.T) {
	testenv.Long(t)
	const (
		path  = "../../docs/file-formats.md"
		begin = "<!-- generated: go test ./scenarios/report -short=false -run Pages -update -->\n"
		end   = "<!-- end of generated -->\n"
	)
	needed := neededKinds(t, historiesOfTheCatalogue(t))
	want := "\n| Property | Events |\n|---|---|\n| all | " + strings.Join(baseKinds, ", ") + " |\n"
	for _, p := range property.Properties() {
		if kinds := needed[p.ID]; len(kinds) > 0 {
			want += fmt.Sprintf("| `%s` | %s |\n", p.ID, strings.Join(kinds, ", "))
		}
	}
	want += "\n"
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	head, rest, _ := strings.Cut(string(page), begin)
	got, tail, found := strings.Cut(rest, end)
	switch {
	case !found:
		t.Fatalf("%s has no block %q for:\n%s", path, begin, want)
	case *update:
		if err := os.WriteFile(path, []byte(head+begin+want+end+tail), 0o644); err != nil {
			t.Fatal(err)
		}
	case got != want:
		t.Errorf("%s is out of date; rerun with -update (-want +got):\n%s", path, cmp.Diff(want, got))
	}
}
