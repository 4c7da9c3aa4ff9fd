// Package sweep runs many generated scenarios in parallel, groups the failures by cause and minimizes them.
// [Sweep] runs a range of seeds, [Soak] makes that resumable, [Merge] combines the shards of a sweep, and
// [CompareDesigns] runs the same seeds under several revisions.
//
// # Groups
//
// Failed runs share a group if they agree in revision, property, worst harm and the kind of event, stuck state, loss or assertion
// behind their first violation.
//
// # Coverage
//
// A sweep with faults is inconclusive unless it meets these requirements:
//
//   - Every property is checked at least once, except those that need rare situations.
//   - From 500 runs, enough runs finish a failover and a failback, lose records at failover, and meet faults. --verbose shows the
//     thresholds. They are lower with --leader and --allow-known, because the flaws of the KIP's text block some failovers.
//     A run counts if its fork with a lasting fault has met the situation.
//   - From 500 seeds, or with --duration alone, the canary is caught. Up to 64 seeds are rerun with the planted bug producer-ids=keep
//     (or divergence=ignore), until one violates a property that it otherwise satisfies.
//   - From 2,000 swarm runs, each failpoint, reachable state transition, crash within the stop sequence, and fault kind in each main
//     mirror state occurs once per 100 runs.
package sweep
