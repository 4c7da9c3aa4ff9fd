package runner

import "mirrorsim/model/id"

// The parts of scenarios that the tests of both test packages use.
const (
	Mirrored     = mirrored
	Commits3     = commits3
	Mirroring    = mirroring
	StoppedSmall = stoppedSmall
)

// until lets things happen until met, at most until that time. If it was not met it says what is so instead.
func (r *Execution) until(met condition, at id.Duration) (waits string, ok bool) {
	for {
		if waits, ok = met(r.judge.view()); ok || r.budget.spent() {
			return waits, ok
		}
		if !r.Elapse(at) {
			return r.judge.view().found(met), false
		}
	}
}
