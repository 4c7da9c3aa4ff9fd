// Package failover checks each mirrored partition through its alignment, its stop and its stored state.
//
// Its properties are mirror-prefix, exact-cut, replicas-aligned, clean-switch, stop-keeps-mirrored, group-offset, no-open-transaction,
// legal-state and position-durable. They must all agree on which run of a mirror an event belongs to. So they are parts of one checker,
// [Checks], and read the typed facts of reader.go instead of events. Start with stopkeeps.go.
//
// For group-offset, a record that was withheld from a read_committed group as aborted was not read. If a mirror replaces the ABORT
// marker with a COMMIT, the group must neither resume nor commit above that record before it has received it.
//
// # Causes of FAILED
//
// A leader may store FAILED only after it has seen a cause for the reason that it gives. Each cause justifies one failure, so it expires
// when the leader enters FAILED. It also expires once two later fetch responses have matched the log. A leader that is in FAILED, or has
// read it, may store it again.
//
//   - source-unreachable: a request to the source timed out, or a lookup or fetch returned an error. One is enough.
//   - position-missing: the source's response to the lookup had no LME.
//   - reverse-active: the source refused the lookup because it is still mirroring.
//   - source-diverged: a fetch outside PREPARING found a divergence, or was out of range.
//   - stale-source: a fetched batch had a higher epoch than the source's leader.
//   - equal-numbers: the lookup returned this cluster's number.
//   - remote-storage: the leader's metadata showed tiered storage on the topic.
//   - Any other reason: the host reported that "failure".
//
// With --leader, the host emits a failure-cause-seen event for each cause that no other event shows, and --trace prints these events.
//
// The built-in leader does not report failure-cause-seen events, so its runs, and histories without reports_causes, get a weaker check.
// source-unreachable then also follows from a silence as long as the fetch timeout, corrupt-batch from any earlier corruption of the
// partition, and storage-error from any earlier full disk on that broker. position-missing, reverse-active and source-diverged are
// checked in full, and the other reasons are not checked. Nor is source-unreachable under explore, where a timer can fire early.
package failover
