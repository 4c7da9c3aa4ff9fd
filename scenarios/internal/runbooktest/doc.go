// Package runbooktest tests the loss verdict against generated runbooks. It has only tests.
//
// Both "expect no-loss" and the line "No record was lost" must mean exactly this:
//
//   - Every record whose commit a producer was told of is readable where production ends, or was superseded or deleted on purpose by
//     the cluster then in production.
//   - No group that had begun to consume has moved past such a record without receiving it, unless an operator set its offset.
//     A record that production had already deleted on purpose is not owed to a group. A skip in a drill is erased with the drill.
//
// A plan is a random list of phases, of which at most one does harm. A builder turns it into a .scn text, and keeps a small model of the
// clusters so that every step can finish. The right verdict follows from the plan alone. An oracle that sees only client events checks
// the generator in turn. Neither uses the ledger.
//
// A stay is a wait of hours or weeks, in which Kafka's clocks expire records, tombstones and committed offsets. The model runs the same
// clocks. Every age is hours away from every limit, so the intent does not depend on when a check happens.
//
// To add a phase, write a method of builder and list it in plan_test.go. A phase must establish its own preconditions, so that it can
// stand anywhere in a plan. A harmless phase must neither lose a record nor bring back one that an earlier phase lost.
//
// A second kind of plan has exactly-once processors, with purges, drills, repeated failovers and stays beyond every retention. Each of its
// harms has a known size, so the result table must have exactly the intended counts. For both kinds, a last idle stay must change no count.
//
// To run 5,000 fresh runbooks of each kind:
//
//	RAPID_SEED=0 go test ./scenarios/internal/runbooktest -run 'VerdictMatchesIntent|CountsMatchIntent' -rapid.checks 5000 -timeout 1h
//
// A failure prints the minimized runbook, which "mirrorsim run" accepts unchanged.
package runbooktest
