// Package failover checks each mirrored partition through its alignment, its stop and its stored state.
//
// Its properties are mirror-prefix, exact-cut, replicas-aligned, clean-switch, stop-keeps-mirrored, group-offset, no-open-transaction,
// legal-state and position-durable. They must all agree on which run of a mirror an event belongs to. So they are parts of one checker,
// [Checks], and read the typed facts of package fact instead of events. Start with stopkeeps.go.
package failover
