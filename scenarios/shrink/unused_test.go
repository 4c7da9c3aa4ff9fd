package shrink

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// An unused cluster goes even if it holds a copy of the failing topic, owns the topic id, or the run budget is used up.
func TestUnusedClustersAndClientsAreDropped(t *testing.T) {
	testenv.Long(t)
	var text strings.Builder
	text.WriteString(`scenario unused
cluster C brokers=1
cluster A brokers=1
cluster B brokers=1
topic t on C partitions=1 replicas=1
topic t on A partitions=1 replicas=1 id-of=C
topic t on B partitions=1 replicas=1 id-of=C
client p producer on A
client idle consumer on C
mirror m from A to B
mirror n from B to C
start t in B/m
`)
	for i := range 12 { // every step is needed, so trying to drop them uses up a small budget
		fmt.Fprintf(&text, "produce p A/t-0 1\nuntil hw B/t-0=%d\n", i+1)
	}
	s, err := testcase.Parse("unused", []byte(text.String()))
	if err != nil {
		t.Fatal(err)
	}
	for _, runs := range []int{20, 0} {
		x := shrunk(t, s, ShrinkOptions{Runs: runs, Invariants: []runner.Invariant{mirroredFewerThan(12)}})
		if len(x.Scenario.Clusters) != 2 || len(x.Scenario.Clients) != 1 || x.StoppedEarly != (runs > 0) {
			t.Errorf("budget %d, stopped early %t:\n%s", runs, x.StoppedEarly, x.Scenario.AppendText(nil))
		}
	}
}

func mirroredFewerThan(n int64) runner.Invariant {
	return runner.Invariant{Name: "few", Check: func(l *checkers.Ledger, e *event.Event) error {
		if e.Kind != event.HighWatermark {
			return nil
		}
		if typed.AsHighWatermark(e).HighWatermark >= n && l.State(l.ClusterOfEvent(e), e.Partition) == record.Mirroring {
			return errors.New("too many records")
		}
		return nil
	}}
}

func TestOnlyTheNeededSetLinesRemain(t *testing.T) {
	file, err := catalogue.Find("F4")
	if err != nil {
		t.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	d, err := runner.Choose(s, "start-stop", []string{"discovery=skip-copies", "marker=none", "abort-failure=retry"})
	if err != nil {
		t.Fatal(err)
	}
	x, err := Shrink(t.Context(), s, ShrinkOptions{Design: d, Runs: 5})
	if err != nil {
		t.Fatal(err)
	}
	if sets := x.Scenario.Sets; len(sets) != 1 || sets[0].Key != "marker" {
		t.Errorf("got %v, want only marker=none", sets)
	}
}
