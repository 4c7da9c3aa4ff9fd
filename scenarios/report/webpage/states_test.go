package webpage

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/runner"
)

// The page reads only what it has marked as stale. After each step, it must have what a fresh reading gives. Only a wait may lag,
// because a timer can change it without an event.
func TestStoredStatesEqualAFreshReading(t *testing.T) {
	testenv.Long(t)
	for seed := range uint64(12) {
		s := generate.Generate(seed, faults.Swarm)
		o := options(t, s, "aligned").WithLevel(seed, faults.Swarm)
		trace := attachTrace(&o)
		trace.probe.Between = func(next id.Duration, end bool) {
			eventsBefore := trace.settled
			if trace.readStates(next, end); t.Failed() || trace.settled == eventsBefore || trace.settled%16 != 0 {
				return
			}
			for _, p := range trace.Partitions {
				for c, side := range p.States.Sides {
					wantLast(t, seed, side, trace.probe.Side(id.Cluster(c), p.id))
				}
				for n, replica := range p.States.Replicas {
					wantLast(t, seed, replica, trace.probe.Replica(id.Node(n), p.id, logTail))
				}
			}
		}
		if _, err := runner.Run(s, o); err != nil {
			t.Fatal(err)
		}
	}
}

// These types lack the Equal methods, which cmp would call in place of comparing the fields.
type (
	sideFields    inspect.Partition
	replicaFields inspect.Replica
)

func fields(state any) any {
	if r, ok := state.(*inspect.Replica); ok {
		return (*replicaFields)(r)
	}
	return sideFields(state.(inspect.Partition))
}

func wantLast[T interface{ Equal(other T) bool }](t *testing.T, seed uint64, stored snapshots[T], want T) {
	t.Helper()
	if got := stored[len(stored)-1].Value; !reflect.DeepEqual(got, want) {
		if diff := cmp.Diff(fields(want), fields(got), cmpopts.IgnoreFields(replicaFields{}, "Waits")); diff != "" {
			t.Errorf("seed %d (-fresh +stored):\n%s", seed, diff)
		}
	}
}
