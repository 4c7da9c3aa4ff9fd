package webpage

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/runner"
)

func TestPageHasTheLeadersSteps(t *testing.T) {
	s := failback(t)
	d, err := runner.ChooseWithLeader(s, "", nil, &protocol.Leader{New: leader.NewReference})
	if err != nil {
		t.Fatal(err)
	}
	trace, _, err := collect(s, runner.Options{Protocol: d.Config})
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]kind{"<- write-state STOPPED": kindExchange, ") -> append ": kindDetail} {
		i := slices.IndexFunc(trace.Events, func(e entry) bool { return strings.Contains(e.Text, text) })
		if i < 0 {
			t.Fatalf("no entry has %q", text)
		}
		e := trace.Events[i]
		if e.Kind != want || e.Partition == none || seconds(trace.Messages[*e.Messages-1].At) > e.Seconds {
			t.Errorf("want an entry of kind %s, with its partition and after the messages that it counts; got %+v", want, e)
		}
	}
}
