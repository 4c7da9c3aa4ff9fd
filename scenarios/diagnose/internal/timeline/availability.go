package timeline

import "mirrorsim/model/id"

// Acceptance says which writes to a partition a cluster is able to take.
type Acceptance uint8

// The kinds of acceptance.
const (
	NoWrites         Acceptance = iota
	LeaderOnlyWrites            // those without acks=all, as below the minimum ISR
	AllWrites
)

// availability records when a cluster was taking the writes of a partition. Time with [LeaderOnlyWrites] is an outage for most
// producers, so it counts only once a write has succeeded in that state.
type availability struct {
	writable periods
	degraded periods // the time with LeaderOnlyWrites that a write can still add to writable; all of it follows writable
}

func (a *availability) setAcceptance(accepts Acceptance, now id.Duration) {
	a.writable = a.writable.with(accepts == AllWrites, now)
	a.degraded = a.degraded.with(accepts == LeaderOnlyWrites, now)
	if accepts == AllWrites {
		a.degraded = nil
	}
}

// noteWrite applies that a write has succeeded.
func (a *availability) noteWrite(now id.Duration) {
	if a.degraded.ongoing() {
		a.writable = append(a.writable, a.degraded.with(false, now)...)
		a.degraded = periods{{now, forever}}
	}
}
