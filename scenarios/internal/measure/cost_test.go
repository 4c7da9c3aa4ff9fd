package measure_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/runner"
)

// A failover and a failback: from the request to the last partition that is writable, and to lag 0 on the old source.
func TestCostOfAFailback(t *testing.T) {
	f, err := catalogue.Find("F1")
	if err != nil {
		t.Fatal(err)
	}
	s, err := f.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	d, err := runner.Choose(s, "first", nil)
	if err != nil {
		t.Fatal(err)
	}
	var want runner.Cost
	var began, failback id.Duration
	r, err := runner.Run(s, runner.Options{Protocol: d.Config, Observers: []runner.Observer{runner.Listener(func(e *event.Event) {
		switch {
		case e.Kind == event.IntentChanged && typed.AsIntentChanged(e).Desired == record.WantStopped:
			began = e.At
		case e.Kind == event.WritableChanged && typed.AsWritableChanged(e).Writable && began > 0:
			want.Stops = append(want.Stops, e.At-began)
		case e.Kind == event.IntentChanged && len(want.Stops) > 0:
			failback = e.At
		case e.Kind == event.HighWatermark && failback > 0 && e.Node == 0:
			want.Failbacks = runner.Times{e.At - failback} // the last time that it moves on the old source's leader, a0
		}
	})}})
	if err != nil {
		t.Fatal(err)
	}
	want.Resets, want.LeaderEpoch = 1, 1
	if d := cmp.Diff(want, r.Cost); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// Records that are cut and copied again are counted, and a first mirror is neither a stop nor a failback.
func TestCostOfCopyingAgain(t *testing.T) {
	f, err := catalogue.Find("F2")
	if err != nil {
		t.Fatal(err)
	}
	s, err := f.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		sets []string
		want int
	}{{nil, 0}, {[]string{"lookup-over=same-name", "lookup-missing=minus-one"}, 10}} {
		d, err := runner.Choose(s, "", c.sets)
		if err != nil {
			t.Fatal(err)
		}
		r, err := runner.Run(s, runner.Options{Protocol: d.Config})
		if err != nil {
			t.Fatal(err)
		}
		if r.Cost.CopiedAgain != c.want || len(r.Cost.Stops) != 1 || len(r.Cost.Failbacks) != 1 {
			t.Errorf("%v: %+v, want %d copied again", c.sets, r.Cost, c.want)
		}
	}
}
