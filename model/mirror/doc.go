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
// This built-in leader has every option. Package leader has a shorter one with none, and hosted.go runs such a leader in its place.
//
// The Manager also serves LME lookups and admin requests that need the stored states (gather.go), and schedules the metadata sync.
package mirror
