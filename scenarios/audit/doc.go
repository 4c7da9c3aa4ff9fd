// Package audit compares the log files of a real source cluster and its mirror. It passes only if every offset is
// compared or has evidence for its absence. It reports divergence, defects, and what a failback would discard. It only reads.
//
//	report, err := audit.Run(ctx, "east/kafka-logs", "west/kafka-logs", audit.Options{})
//
// docs/audit.md explains the verdicts and their limits.
//
// # Evidence for absent offsets
//
//   - Offsets before the first segment are put down to retention if no checkpoint starts the log earlier. Offsets in remote storage are
//     inconclusive.
//   - A gap between batches needs evidence of a cleaner, on any replica with that gap: cleaner-offset-checkpoint, a later batch that
//     has lost records, or the .cleaned, .swap and .deleted files of an unfinished pass. Without the checkpoint file, only obsolete
//     records may be missing, and no key may repeat before the gap.
//   - Offsets after the mirror's end are lag. A mirror without any record may lack up to 1 MiB written within a minute if it is
//     MIRRORING, or one batch if its state is not known. Those records must be within an hour of the source's newest in any audited
//     partition.
//   - Offsets after the source's end need evidence of a promotion: a reset marker there, or a failback in progress according to both
//     sides' __mirror_state. If the state is MIRRORING, the audit is inconclusive.
//   - A topic on one side only passes if the mirror's __mirror_state lacks its id, has the other topics, and is readable and complete.
//     The first line of the report names the topic.
//
// # Other inconclusive cases
//
// The audit is also inconclusive if:
//
//   - a mirror partition has deleted all its records while the source still has some, even through retention;
//   - neither side has a partition that __mirror_state lists or that a topic's numbering skips (--exclude takes the id of an absent
//     topic);
//   - a broker's checkpoint lists a partition of an audited topic without a directory;
//   - two logs neither overlap nor adjoin, or a batch contradicts leader-epoch-checkpoint;
//   - a gap lies beyond every cleaner's checkpoint but looks like compaction, as after a reassignment or an interrupted cleaning;
//   - nothing was compared and no partition is MIRRORING, or both sides have one cluster.id. Two ids on one side are bad input (exit
//     2).
//
// # Leftovers that pass with a warning
//
//   - A cleaning in progress passes if no key's latest value is missing.
//   - The checkpoint of a partition that has moved passes if the disk is empty or the partition is on the same broker, and a replica
//     reaches the checkpointed offset.
//   - A torn or garbled last batch passes if it is in the active segment, above the checkpointed high watermark and recovery point, no
//     intact batch lies anywhere after it, and the shutdown was not clean.
package audit
