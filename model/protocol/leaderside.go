package protocol

import "slices"

// leaderSide are the decisions that a partition's leader makes, wholly or in part. Only the built-in leader reads their options.
var leaderSide = []string{
	"marker", "epoch-source", "stop-order", "open-transactions", "marker-rerun", "marker-write", "stop-bump", "batch-epoch",
	"producer-ids", "divergence", "alignment-wait", "lookup-failure", "lookup-above", "epoch-floor", "coordinator-fence",
	"persist-order", "stop-from", "reverse-check", "abort-failure", "source-deleted", "unknown-state", "stopped-when", "bump-done",
	"failure-state", "position-end", "absent-replica", "bump-compare", "unknown-stop", "lookup-missing", "lso-moment", "reset-rerun",
	"source-error", "alignment-min-isr", "failed-stop", "coordinator-move", "below-source-start", "retry-limit", "unused-epoch",
	"stopped-sync", "cancelled-start", "source-epoch", "deposed-fetcher", "alignment-truncation", "offset-reclamp", "tiered-check",
	"orphaned-transaction",
}

// LeaderSide returns the names of the decisions in which c differs from base, and which a [Leader] makes by itself. Unless the
// Leader is known to follow those options, the caller must refuse or skip the run.
func (c *Config) LeaderSide(base *Config) []string {
	return slices.DeleteFunc(slices.Clone(leaderSide), func(name string) bool { return c.Get(name) == base.Get(name) })
}
