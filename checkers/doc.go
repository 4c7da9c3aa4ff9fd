// Package checkers decides from the history of a run whether each property holds. It sees events, never nodes.
//
// A test rarely calls this package. It reads the [property.Verdict] of each property in a run's result, or passes a custom
// invariant to mirrortest.Invariant:
//
//	func(l *checkers.Ledger, e *event.Event) error
//
// [Ledger] is an alias of [ledger.Ledger], the state of the clusters after the event. Most invariants need only its methods Leader,
// ISR, Log, State, Writable and Name. "go doc mirrorsim/checkers/ledger" describes them.
//
// To check a history of your own, use a [Suite]. It folds each event into a ledger, then passes both to every checker:
//
//	suite, err := checkers.NewSuite(topology)
//	suite.Observe(&e) // for each event
//	suite.Finish()
//	verdicts := suite.Verdicts()
//
// Checking is incremental, and memory is bounded by the records that retention has not yet deleted. The subpackages are:
//
//	property   the list of properties and the verdict types
//	symptom    the facts of a violation
//	ledger     the state of the clusters, and the loss report
//	liveness   what each partition must achieve once the faults have ended
//	linearize  an independent linearizability check
//	outage     when each injected fault was in force
//	spell      numbers, batches and ages in messages
//
// The rest is internal. internal/facts has what the ledger knows, one package for each subject. internal/checks is the framework of the
// checkers, and its documentation shows how to write one. Below it are seven families, none of which may import another:
//
//	kipsteps     each numbered step of the KIP does what its text says
//	replication  leader epochs, matching logs and electable replicas
//	loss         committed and acknowledged records are kept, or their loss is reported
//	responses    the answers that producers and consumers get
//	intent       a mirror starts, pauses and stops as the operator asks
//	failover     the truncation, stop and stored state of each mirrored partition
//	syncing      the sync of topics, configs, ACLs and group offsets
//
// internal/checks/outside judges only what clients saw, without the ledger.
//
// The property assertion also covers the checks of model/internal/reload, which find state that a restart would forget. The properties
// durability and loss-accounted rest on the history of committed batches in internal/facts/committed.
package checkers
