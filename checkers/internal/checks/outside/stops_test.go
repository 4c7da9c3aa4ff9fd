package outside_test

import (
	"slices"
	"testing"

	"mirrorsim/checkers/internal/checks/outside"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// A transaction stays open on B's copy of t. Its mirror state matters only once B has been asked to stop mirroring t.
func TestOpenTransactionDependsOnTheMirrorStateOnlyFromAStop(t *testing.T) {
	for _, steps := range []string{"", "stop t in m"} {
		r := play(t, "config t on A retention.ms=-1\n"+steps)
		drop(r.polled(r.log(destination, leader))[7])
		edit(r.log(destination, leaderCommitted), func(x *typed.LogRead) { x.Latest = 6 })
		var began uint64
		for _, a := range outside.Check(r.Setup, r.events).Anomalies {
			for _, dependency := range a.DependsOn {
				if d := depend.SelectorOf(dependency); d.Kind == depend.OnMirrorState && a.Violation.Site.Check == "stuck-last-stable-offset" {
					began = d.Began
				}
			}
		}
		lastWrite := r.last(event.ProduceCalled, "").Index
		stop := slices.IndexFunc(r.all, func(e event.Event) bool {
			return e.Index > lastWrite && e.Kind == event.IntentChanged && typed.AsIntentChanged(&e).Desired == record.WantStopped
		})
		if began < lastWrite || (stop >= 0) != (steps != "") || stop >= 0 && began > r.all[stop].Index {
			t.Errorf("after %q: the dependency begins at event %d, the last write is %d, and the stop is %d", steps, began, lastWrite, stop)
		}
	}
}
