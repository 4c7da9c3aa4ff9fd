package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/expiry"
)

// largeScenario is the number of partitions from which idle polls are skipped. A smaller run is cheap enough to simulate every fetch, so
// that a seed can perturb any of them.
const largeScenario = 32

// shortTrip covers a round trip within one cluster, at the default latency.
const shortTrip = 5 * id.Millisecond

// maySkipPolls reports whether this run skips idle polls. A leader under test gets every response, because it may count them.
func (r *Execution) maySkipPolls() bool {
	partitions := 0
	for i := range r.Scenario.Topics {
		partitions += r.Scenario.Topics[i].Partitions
	}
	return (partitions >= largeScenario || r.Options.asIfLarge) && !r.Options.neverSkip && !r.Lean && r.config.Leader == nil
}

// elapseInWait is Elapse within the current wait. If that ends at a known time, the next step finds every fetch where it would have been.
// Otherwise it may find one parked that would have been in flight, so only polls with a short round trip are skipped.
func (r *Execution) elapseInWait() bool {
	if !r.skipsPolls {
		return r.Elapse(r.At.Limit)
	}
	maxTrip := shortTrip
	if _, waits := r.At.Steps[r.At.Next].Step.Do.(*format.Wait); r.At.Phase == awaited || r.At.Phase == UnderWay && waits {
		maxTrip = expiry.Never
	}
	r.World.SkipPolls(r.NextOwn(), maxTrip)
	defer r.World.SkipPolls(0, 0)
	return r.Elapse(r.At.Limit)
}
