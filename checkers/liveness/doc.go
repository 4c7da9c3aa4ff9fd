// Package liveness says what is still pending in a run, and why. It only reads the ledger.
//
// [Quiet] reports whether all work is done: no request is in flight, live ISR members have caught up, and mirrors are in their desired
// states with no lag. The runner waits for that.
//
// In the liveness phase, the brokers of the core are healthy, and the others are down or keep their faults for good:
//
//	for _, p := range liveness.NewJudge(l, core).Pending() {
//		fmt.Println(p.Property, p.Why)
//	}
//
// [Judge.Tasks] lists what each partition must achieve, and [Judge.PendingOf] says why a task is not done yet. There is one function for
// each property (demands.go), whose result is done, pending, or waiting for a named cause (progress.go). waits.go has the waits that follow
// from the protocol's design, and lasting.go those that a faulty broker causes. faultisolation.go finds the partitions that cannot go on
// for a reason of their own, such as a corrupt batch at the source. retries.go says when a FAILED partition has to recover.
//
// It is outside internal only because the runner needs it too.
//
// # While a fault lasts
//
// docs/properties.md says which faults of a broker outside the core excuse the work that needs that broker. The work can need the
// partition itself and the mirror coordinators. Mirroring can also need the source's partition and coordinators, but a stop cannot. A
// consumer can need the group coordinators, and a processor also its outputs and the transaction coordinators. Under offset-reclamp=all,
// a mirror can need the group coordinators. A slow link to a client counts only for the work of clients. Whether the work does need such
// a broker is left to a fork that heals it.
//
// A broker may stay in the ISR while it copies every batch within the request timeout. A mirror may stay FAILED for an unreachable source
// only until more of its retries have failed than the source has brokers. Four writes in a row that time out over more than 2 minutes
// violate becomes-writable, unless the fault excuses them. Both counts begin again when a fault, a leader or an ISR changes, and the
// phase's time does when a broker halts.
package liveness
