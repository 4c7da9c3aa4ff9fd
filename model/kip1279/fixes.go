package kip1279

// Fixes are steps that a leader can add to the KIP's texts. Each is the fix of a finding in FINDINGS.md, and its comment names the
// option that selects it. leader.NewKIP takes the steps that are set. leader.NewReference always takes all of them.
type Fixes struct {
	// LooksUpOwnLME truncates to the later of the source's LME and this cluster's own (lookup-over=latest-run-or-own).
	LooksUpOwnLME bool
	// KeepsUnmirroredRecords fails the partition instead of wiping a log for which there is no LME (lookup-missing=fail-over-records).
	KeepsUnmirroredRecords bool
	// ComparesLogs ends PREPARING only after a fetch has found no divergence. A stop before that records no LME
	// (alignment-wait=source-then-isr-or-all).
	ComparesLogs bool
	// RefillsGaps restores the log's compaction gaps from the source before a truncation (divergence=refill-first).
	RefillsGaps bool
	// StoresSourceEpoch stores the source's highest leader epoch, and ignores the source's earlier leaders (source-epoch=stored).
	StoresSourceEpoch bool
	// LowersOffsets lowers the group offsets after a truncation, before the log grows again (offset-reclamp).
	LowersOffsets bool
	// CommitsBeforeLME records the LME only once the high watermark has reached the log end (position-end=hw).
	CommitsBeforeLME bool
}
