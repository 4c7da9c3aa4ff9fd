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
package liveness
