// Package plan predicts what a failover or failback will cost. A plan file describes two real clusters and the intended steps.
// The report says what is lost, discarded, skipped or read again, written to the old side, and left unfinished.
//
//	p, err := plan.Parse("failover.yaml", src)
//	report, err := p.Run(ctx, plan.Options{Count: 200, Level: faults.Light})
//
// Each partition becomes a scenario whose brokers boot from the described state. Equivalent partitions form a class, which is
// simulated once per seed. The runs without faults yield traces, from which internal/forecast counts records as ranges. The runs
// with faults only add risks. [Import] writes a plan for real clusters.
//
// A class has the same state, replica health, steps, and order of offsets and epochs. Its trace shows when it is writable,
// copied and truncated. Groups follow the revision's offset rules and the consumer's reset rules, which also decide
// client-epoch and group-offset. A property test compares random plans with a full simulation that has real clients.
//
// docs/plans.md describes the file.
package plan
