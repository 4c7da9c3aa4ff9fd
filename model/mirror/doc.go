// Package mirror is a broker's part in cluster mirroring. Its [Manager] runs a state machine for each mirrored partition that the
// broker leads:
//
//	read the stored state -> nextState -> store that state -> run its activity -> nextState -> ...
//
// Start with partition.go, which has this loop. The activities are in align.go (PREPARING), mirroring.go (MIRRORING), fence.go
// (EPOCH_FENCING), truncate.go (ULE_RECOVERY), stop.go (STOPPING) and fail.go (FAILED). They decide when to act. Package kip1279
// decides what to do: the next state, the last mirrored epoch (LME), the truncation offset and the response to a fetch.
//
// The code serves several revisions of the protocol, which differ in options such as stop-bump. Revision aligned is the KIP-1279
// prototype, and hardened is that with our fixes. `mirrorsim protocols --explain hardened` lists its values, and
// docs/proposal.md the differences. Identifiers say position or marker for the LME, as the options do.
//
// This built-in leader has every option. Package leader has two shorter ones, kip and reference, which hosted.go can run in its place.
//
// The Manager also serves LME lookups and admin requests that need the stored states (gather.go), and schedules the metadata sync.
//
// # Differences between aligned and upstream's code
//
// These were read in upstream's code, not run. docs/fidelity.md has the differences that show on brokers.
//
// Upstream's retry limit of 20 counts attempts, so 19 retries follow the first failure. The setting failure-attempts counts retries, so
// the model gives up one backoff (300 s) later. "setting failure-attempts=19" matches upstream.
//
// One Apache version starts its retries at 100 ms with full jitter. The model starts at 1 s with 20% jitter, like the fork. After a failed
// LME lookup or reset marker, upstream goes through FAILED and repeats the state's action. The model retries the step in place.
//
// Upstream's topics.include defaults to ".*", and in July it was empty. A mirror statement sets it, to the empty list unless it has
// include=.
//
// Apache Kafka's table allows STOPPING from MIRRORING, PAUSED and FAILED. The fork's and July's allow four more states. The model follows
// Apache Kafka's, so in those four states a stop waits until the state's action ends.
//
// The model is stricter than Apache Kafka's transition table in 7 of the "legal" test vectors. Released vectors keep their results.
// These transitions account for all 7:
//
//   - Out of FAILED. Upstream allows EPOCH_FENCING, ULE_RECOVERY, PAUSING, PAUSED and STOPPED, and a retry returns to the previous
//     state. The model returns to MIRRORING instead of the first three. MIRRORING leads to the same state if it is still needed,
//     although a paused topic may fetch meanwhile. After a failure for tiered storage, the model also returns to MIRRORING instead of
//     PAUSED, and only then can FAILED go to STOPPED. Otherwise only a stale leader's write can fail a PAUSED partition, which then
//     stays FAILED until it is resumed or stopped.
//   - STOPPED to FAILED. Upstream allows it for any reason. The model allows it only for tiered storage, and with the July build's
//     stopped-sync=continue. Nothing else fails a stopped partition, apart from a stale leader's write.
//   - UNKNOWN to UNKNOWN. Upstream allows it. In the model it is illegal, because no leader writes UNKNOWN.
//
// Tiered storage follows the later fork, which fails a partition in any state (the finding tiering-after-failover). The July build has
// no such check.
//
// # Alignment under hardened
//
// With alignment-truncation=divergence, the leader does not truncate to the LME, and the first fetch finds the divergence. That needs
// each cluster to write in its own range of epochs, so the lookup fails if both clusters have the same number. The leader still
// truncates to the LME if the log is empty or neither cluster has an LME. It also does so if the source has no mirroring support,
// because such a source reports no divergence for an epoch above its own.
//
// A deposed source leader may lack shared records, so the mirror ignores leaders below the leader epoch in the lookup's response. With
// source-lacks=confirm that epoch and the LME are current, because the source broker first catches up with its metadata log. A start
// therefore waits while no source broker can reach that log. A source without mirroring does not catch up.
//
// # A stop that cancels a start
//
// With cancelled-start=keep-transactions, the stored state says whether the mirror may have changed the log, and PREPARING is stored
// once more before the first truncation. Until that write, open transactions still belong to the local transaction coordinators. The
// leader either appends their markers or returns a retriable error. A stop that finds such transactions appends no ABORT or reset
// marker. A leader whose metadata is older than the transaction makes the coordinator retry.
package mirror
