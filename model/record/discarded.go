package record

// DiscardedEpoch is a leader epoch that a mirror has truncated away whole. A consumer that has read in that epoch shares the log's records
// below Offset, and perhaps no others.
type DiscardedEpoch struct {
	Offset int64
	Epoch  int32
	// AndLower extends this to each lower epoch that the log does not have. The truncation went below the log start offset, where the
	// leader-epoch cache had forgotten the epochs.
	AndLower bool
}
