// Package live runs the liveness phase and the read-back, and declares to the outside view what the operator has set up.
//
//	live.Step(run, step)
//
// The phase runs until no work is pending. Pending work includes a prepared transaction, and a FAILED partition whose cause has passed
// or that the operator has recovered. Failures from before the mirror last caught up do not count towards its retry limit, nor do
// attempts that were stored without a failure.
//
// A partition that may stay FAILED is still retried, so the end of the phase can fall within a retry. The phase then goes on until that
// retry has ended. A retry that takes longer than the whole phase hangs, and is a violation. A mirror that has just truncated gets the
// same time to catch up, and so does one further down the chain than the retry.
//
// With keep-faults, the brokers outside the core are left as they are. The ledger decides which waits Kafka would have too.
// Such a wait can end just before the phase does. The work behind it then gets the length of the phase, once.
//
// A wait that is blamed on a broker outside the core is tested before it is accepted. A fork heals the broker, and gets another phase for
// that work. If the work does not finish there, the run itself does the same, and ends with the violation.
//
// A phase runs to its end within one call, and forks only itself, so the package has no state to clone.
//
// # The core
//
// The core gains a broker if a partition of a surviving cluster has no electable replica in it. With read-back, it also gains enough
// replicas for min.insync.replicas. A written scenario gets a warning if that restarts a broker that core= leaves out, or if the phase
// shuts down a whole destination that was up. Leaving out a source is the way to lose it, and gets no warning.
//
// With keep-faults, a run gets a warning if a broker outside the core has no fault, or if a cluster with no broker in the core still has
// one that is up.
package live
