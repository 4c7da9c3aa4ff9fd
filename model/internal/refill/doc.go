// Package refill fetches the records of a log's compaction gaps again before the log is truncated (divergence=refill-first).
//
// A cleaner may have removed a record in favour of one that is about to be truncated, which would leave its key without a value.
// The fetcher therefore puts the truncation off, reads the range with the gaps into a [SideLog], and then repeats its fetch. When that
// reports the divergence again, it merges the side log into its log and truncates, in one step:
//
//	if side.Defers(log, offset, res) { return } // the next fetches fill the side log
//	side.MergeInto(log, out)
//	log.TruncateTo(offset, ...)
//
// Until then the log is unchanged, so a failover or an election can drop the side log at any time. No record below the divergence is
// ever removed, so followers and downstream mirrors see nothing but that truncation. A mirror's leader refills from the source, and
// each follower from its leader.
//
// # Rules
//
//   - A batch is restored only if the local leader-epoch cache has the same epoch for its offsets. A refill is therefore safe even if
//     the two logs diverge inside the range.
//   - A corrupt batch blocks a refill only if the replica needs it and has no intact copy with all its records.
//   - A replica may have copied a compaction gap, but not yet the newer record of the removed key. It then also refills when its leader
//     changes or truncates.
//   - If that record can no longer come, the gap is suspect ([plog.Log.SuspectEnd]), and every later leader or source is asked for it.
//   - A follower that has a key's only value in its leader's suspect gap sends it to the leader, so that all replicas serve the same keys.
package refill
