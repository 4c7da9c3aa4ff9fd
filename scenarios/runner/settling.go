package runner

import (
	"mirrorsim/model/broker"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
)

// followUp is the time that the nodes get to finish what a timer has begun.
const followUp = 10 * id.Second

// settle goes on after the last step until the next metadata sync, retention check and pending exit are over, so that no run passes by
// ending just before its harm. A liveness phase has waited already.
func (r *Execution) settle() {
	if r.Settings.Settle == 0 || r.InLivenessPhase() {
		return
	}
	r.idleUntil(r.World.Now() + r.Settings.MetadataRefresh + followUp)
	if at, pending := r.watchToChange().clock.PendingCheck(handle{r}); pending {
		r.idleUntil(at + followUp)
	}
	for range broker.ExitTimers() { // one such timer can arm another
		if at, pending := r.lastExit(); pending {
			r.idleUntil(at + r.Settings.BrokerSession + followUp)
		}
	}
	r.judgeSettled()
}

// lastExit returns when the last of the brokers' armed exit timers fires.
func (r *Execution) lastExit() (last id.Duration, pending bool) {
	for n := range id.Node(r.Brokers) {
		for _, timer := range broker.ExitTimers() {
			if at, armed := r.World.Due(n, timer); armed {
				last, pending = max(last, at), true
			}
		}
	}
	return last, pending
}

// idleUntil lets time pass without a step.
func (r *Execution) idleUntil(at id.Duration) {
	r.At.Limit = at
	for !r.stopped() && r.elapseSkippingPolls(clock.Never) {
	}
}

// judgeSettled checks the final lines about configs and ACLs again, because a sync can undo them. The other final lines have been judged
// where they stand. Those that are still true also accept the harm that they show now.
func (r *Execution) judgeSettled() {
	for _, e := range r.At.Steps[len(r.At.Steps)-1].Expect {
		skipped := e.Calm && r.perturbed()
		if skipped || r.Result.HasFailed(e) {
			r.audience.tell(JudgedAgain{e, skipped})
			continue
		}
		switch e.Do.(type) {
		case format.ConfigIs, format.AclIs:
			if err := r.guardedCheck(e.Do); err != nil {
				f := r.factsOfUnmet(e, err)
				f.Actual = "it held after the last step, but once the run had settled, " + f.Actual
				r.fail(f)
			}
		}
		r.audience.tell(JudgedAgain{Expect: e})
	}
}
