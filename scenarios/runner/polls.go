package runner

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
)

// largeScenario is the number of partitions from which idle polls are skipped without the setting skip-idle-fetches. A smaller run
// simulates every fetch, so that a seed can perturb any of them, except in a long wait that does not become idle.
const largeScenario = 32

// shortTrip covers a round trip within one cluster, at the default latency.
const shortTrip = 5 * id.Millisecond

func isLarge(s *format.Scenario) bool {
	partitions := 0
	for i := range s.Topics {
		partitions += s.Topics[i].Partitions
	}
	return partitions >= largeScenario
}

// needsEveryPoll reports whether no idle poll may be skipped. A leader under test may count the responses.
func (r *Execution) needsEveryPoll() bool {
	return r.Options.EveryPoll || r.config.Leader != nil || r.Options.neverSkip || r.Options.Lean
}

// elapseInWait is Elapse within the current wait. If that ends at a known time, the next step finds every fetch where it would have been.
// Otherwise it may find one parked that would have been in flight, so only polls with a short round trip are skipped.
func (r *Execution) elapseInWait() bool {
	if _, waits := r.At.Steps[r.At.Next].Step.Do.(*format.Wait); r.At.Phase == awaited || r.At.Phase == UnderWay && waits {
		return r.elapseSkippingPolls(clock.Never)
	}
	return r.elapseSkippingPolls(shortTrip)
}

// elapseSkippingPolls is Elapse until the end of the current wait. If the run skips idle polls, it skips those whose round trip takes at
// most maxTrip.
func (r *Execution) elapseSkippingPolls(maxTrip id.Duration) bool {
	worthSkipping := r.large || r.Settings.SkipIdleFetches == 1 || r.meter.Long(r.World.Now())
	if !worthSkipping || r.needsEveryPoll() {
		return r.Elapse(r.At.Limit)
	}
	r.World.SkipPolls(r.NextOwn(), maxTrip)
	defer r.World.SkipPolls(0, 0)
	return r.Elapse(r.At.Limit)
}
