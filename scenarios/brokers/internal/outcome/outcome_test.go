package outcome

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func modelOf(lines string, sets ...string) (*Model, error) {
	s := must(format.Parse("x.scn", []byte(strings.Replace(generatedTopology, "%d", "x", 1)+strings.ReplaceAll(lines, "; ", "\n"))))
	return NewModel(context.Background(), s, must(runner.Choose(s, "", sets)))
}

// stored is facts as an evidence file has them.
type stored map[string]string

func (s stored) facts() Facts {
	f := Facts{}
	for name, value := range s {
		if err := f.Load(name, value); err != nil {
			panic(err)
		}
	}
	return f
}

func TestFactsKeepTheirStoredForm(t *testing.T) {
	all := stored{
		"result":           "READ_ONLY_TOPIC",
		"result reads":     "3",
		"A/t retention.ms": "1000",
		"A/t-0 log":        "0-2:k9@0 3:k1=null@0 4:abort@1 5:commit@1 6:control@1 7-8:reset@11",
		"A/t-0 follower":   "0-2:k9@0; empty",
		"A/t-0 offsets":    "start=0 lso=4 hw=9",
		"A/t-0 isr":        "3",
		"A/t-0 state":      "STOPPED",
		"A/t-0 lme":        "@1",
		"A/t-0 group g":    "2",
	}
	if got := all.facts().Text(); !maps.Equal(got, all) {
		t.Errorf("got %v, want %v", got, all)
	}
	for name, value := range (stored{"A/t-0 state": "ASLEEP", "A/t-0 log": "0:k1", "A/t-0 size": "1", "t log": "empty", "A/t-0 isr": "2 "}) {
		if (Facts{}).Load(name, value) == nil {
			t.Errorf("%s: %q was accepted", name, value)
		}
	}
}

func TestEpochsAreComparedByOrder(t *testing.T) {
	facts := func(a, b string) Facts {
		return stored{"A/t-0 log": "0:k1@0 1:k1@" + a, "B/t-0 log": "0:k1@0 1:reset@" + b}.facts()
	}
	for epochs, same := range map[[2]string]bool{
		{"2", "11"}:  true,
		{"9", "10"}:  true,
		{"11", "11"}: false,
		{"12", "11"}: false,
		{"0", "11"}:  false,
	} {
		if got := facts("1", "2").Differing(facts(epochs[0], epochs[1])); (len(got) == 0) != same {
			t.Errorf("epochs %v against 1 and 2: differences in %v", epochs, got)
		}
	}
}

func TestTheMirrorToolShowsOnlyThatARequestWasRefused(t *testing.T) {
	m := must(modelOf("start t in toB; start t in toB; produce pB B/t-0 1"))
	got := []string{m.Trace[0].result(), m.Trace[1].result(), m.Trace[2].result()}
	if !slices.Equal(got, []string{"", refused, "READ_ONLY_TOPIC"}) {
		t.Errorf("got %q", got)
	}
}

func TestScriptEndsItsFaultsAndTransactions(t *testing.T) {
	m := must(modelOf("produce txA A/t-0 1; fault cut A>B; after 1s fault crash a1; until isr A/t-0=1; fault heal A>B; live"))
	var got []string
	for _, step := range m.Steps {
		got = append(got, text(step.Do))
	}
	want := "produce txA A/t-0 1; fault cut A>B; wait 1s; fault crash a1; fault heal A>B; fault heal a1; abort txA on A; wait 5s"
	if diff := cmp.Diff(strings.Split(want, "; "), got); diff != "" {
		t.Error(diff)
	}
}

func TestUnsupportedLinesAreNamed(t *testing.T) {
	for _, line := range []string{"topic t on B partitions=1 replicas=1 id-of=A", "setting replica-lag=5s", "at 1s start t in toB",
		"config t on A remote.storage.enable=true",
		"fault crash a0 for 1s", "fault crash a0 at-point state.stored", "fault cut a0>a1", "fault crash a-c0",
		"compact A/t-0 keep=0", "retention A/t-0 before=1", "elect A/t-0 unclean", "create-topics t on A", "acl add topic:t alice read on A"} {
		if _, err := modelOf(line + "; wait 1s"); err == nil || !strings.Contains(err.Error(), "line 13: ") {
			t.Errorf("%s: got %v", line, err)
		}
	}
}

func TestGeneratedSequencesCanRun(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(200) {
		for _, step := range must(NewScript(must(Generate(seed)))).Steps {
			seen[step.Do.Keyword()] = true
		}
	}
	const keywords = "start stop pause resume delete commit abort elect consume config delete-records create-partitions delete-topics"
	for keyword := range strings.FieldsSeq(keywords) {
		if !seen[keyword] {
			t.Errorf("no sequence has %s", keyword)
		}
	}
}

func TestReproductionNeedsAVisibleFix(t *testing.T) {
	testenv.Long(t)
	const steps = "start t in toB; after 5s stop t in toB; after 5s config t on A retention.ms=1000"
	broken := must(modelOf(steps, "stopped-sync=continue"))
	if c := broken.Compare(broken.Trace); len(c.Reproduced) == 0 || c.Differs {
		t.Fatalf("got %+v", c)
	}
	property := broken.Violated[0]
	uselessFix := []format.Set{{Key: "coordinator-fence", Token: "none"}}
	broken.Scenario.Wrong = []format.Wrong{{Revision: Revision, Property: property, Mend: uselessFix}}
	if c := broken.Compare(broken.Trace); slices.Contains(c.Reproduced, property) || len(c.Doubts) == 0 {
		t.Errorf("with a fix that changes nothing: got %+v", c)
	}
}

// A second stop reuses the epoch of the first. The fix changes the epoch, but not its order.
func TestAnInvisibleFixIsNotAPass(t *testing.T) {
	fixed := must(modelOf("start t in toB; after 5s stop t in toB; after 5s start t in toB; after 5s stop t in toB", "stop-bump=own-era"))
	if c := fixed.Compare(fixed.upstream.Trace); c.Differs || len(c.Doubts) != 1 || !strings.Contains(c.Doubts[0], "era-boundary") {
		t.Errorf("got %+v", c)
	}
	fixed = must(modelOf("start t in toB; after 5s stop t in toB; after 5s config t on A retention.ms=1000", "stopped-sync=skip"))
	if c := fixed.Compare(fixed.Trace); c.Differs || len(c.Doubts) > 0 {
		t.Errorf("with a visible fix: got %+v", c)
	}
}

func TestARaceIsNotAPass(t *testing.T) {
	m := must(modelOf("start t in toB; stop t in toB; expect error last=NONE"))
	if c := m.Compare(m.Trace); len(c.Doubts) == 0 {
		t.Errorf("got %+v", c)
	}
}

func TestEvidenceRoundTrip(t *testing.T) {
	m := must(modelOf("start t in toB; produce pB B/t-0 1; produce pB B/t-0 1; delete-topics t on A"))
	var e Evidence
	e.Add(m.Script, m.Trace, nil, true)
	e.Add(m.Script, m.Trace, nil, true)
	runs := must(ParseEvidence(must(e.Marshal()))).Runs
	everyField := cmp.Exporter(func(reflect.Type) bool { return true })
	if diff := cmp.Diff(m.Trace, must(runs[0].Trace(m.Script)), everyField); diff != "" || len(runs) != 1 || runs[0].Count != 2 {
		t.Errorf("runs %+v\n%s", runs, diff)
	}
	if _, err := runs[0].Trace(must(modelOf("start t in toB")).Script); err == nil {
		t.Error("the evidence fits another scenario")
	}
}

func TestEqualFactsAreNotMarked(t *testing.T) {
	f := stored{"B/t-0 log": "0:reset@1", "B/t-0 lme": "@0"}.facts()
	for _, g := range []stored{{"B/t-0 log": "0:reset@1"}, {"B/t-0 log": "0:reset@11"}, {"B/t-0 log": "0:reset@1", "B/t-0 lme": "@1"}} {
		if got := f.Marked(g.facts()); len(got) != 1 || got[0].String() != "B/t-0 lme" {
			t.Errorf("against %v: marked %v", g, got)
		}
	}
}

func TestOnlyTheStepAtWhichBuildsPartIsDecisive(t *testing.T) {
	m := must(modelOf("start t in toB; stop t in toB; config t on A retention.ms=1000"))
	m.Rivals = []runner.Set{{Name: "stopped-sync", Token: "continue"}}
	for i := range m.Trace {
		if got := m.Decisive(m.Trace[:i]); got != (i == 2) {
			t.Errorf("%s: got %v", text(m.Steps[i].Do), got)
		}
	}
}

func TestLostStops(t *testing.T) {
	testenv.Long(t)
	m := must(modelOf("start t in toB; stop t in toB; wait 1s"))
	for states, want := range map[string]int{"STOPPED STOPPED STOPPED": 0, "STOPPING STOPPING STOPPED": 0, "FAILED STOPPING": 0,
		"STOPPED FAILED STOPPED": 1, "STOPPED FAILED": 1, "MIRRORING MIRRORING MIRRORING": 1} {
		trace := Trace{m.Trace[0]}
		for state := range strings.FieldsSeq(states) {
			trace = append(trace, stored{"B/t-0 state": state}.facts())
		}
		if got := m.LostStops(trace); len(got) != want {
			t.Errorf("%s: got %q", states, got)
		}
	}
	for seed := range uint64(25) {
		x := must(NewScript(must(Generate(seed))))
		if lost := x.LostStops(must(x.Predict(runner.Options{Protocol: m.design.Config})).Trace); lost != nil {
			t.Errorf("seed %d: %q", seed, lost)
		}
	}
}

func TestConsumeOfATopicReadsThePartitionsThatItHasThen(t *testing.T) {
	m := must(modelOf("repeat 2; consume g A/t; create-partitions t on A partitions=3; end; consume g A/t-1"))
	var got []int
	for _, step := range m.Steps {
		if a, ok := step.Do.(*format.Consume); ok {
			got = append(got, len(m.Assigned[a]))
		}
	}
	if want := []int{1, 3, 1}; !slices.Equal(got, want) {
		t.Errorf("the steps read %v partitions, want %v", got, want)
	}
	if _, err := modelOf("consume g B/t"); err == nil || !strings.Contains(err.Error(), "does not exist") {
		t.Errorf("without the topic: got %v", err)
	}
}

func TestDeclaredConfigsAreCompared(t *testing.T) {
	m := must(modelOf("topic u on A partitions=1 replicas=1 segment.ms=60000; start u in toB"))
	if got := fmt.Sprint(m.Trace[0].Text()); !strings.Contains(got, "B/u segment.ms:60000") {
		t.Errorf("the facts are %s", got)
	}
}
