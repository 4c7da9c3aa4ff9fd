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
//
// # Which logs are compared
//
// The newest replicas of the two sides (by leader epoch, then log end) are compared, and every other replica with its side's newest.
// Logs diverge where they hold different records, markers, producers, batch boundaries or leader epochs at one offset. An epoch in
// leader-epoch-checkpoint counts even without batches, unless the other side was promoted there. A divergent tail above the checkpointed
// high watermark is flagged as a possibly stale replica.
//
// # Caveats of a pass
//
// Below its first line, the report of a pass lists:
//
//   - records that the mirror has deleted and the source still has;
//   - records that a promoted mirror has written itself;
//   - records that are far from committed: they are on one mirror replica only, above its high watermark, and they either span over a
//     minute or are over 1,000 and most of the log;
//   - partitions with an empty replica on the mirror;
//   - a warning that the sides may be swapped, if only the source has mirror states.
//
// # Gaps
//
// A gap passes if a cleaner has passed it on some replica that has the gap. cleaner-offset-checkpoint covers only that broker's own
// cleaner: a reassigned replica copies the gaps of a compacted log, but not the checkpoint. For any other gap, the first of these cases
// that applies gives the verdict:
//
//   - Before the gap, every replica that has it repeats a key: NO.
//   - A replica that was cleaned up to this log's end still has the records: NO.
//   - Another replica has the records, and the gap is in the active segment of a log that its own broker has cleaned: NO.
//   - Keyed records with gaps inside a segment, which a lost file cannot leave: UNKNOWN.
//   - Only obsolete records are missing, or there is no checkpoint file: UNKNOWN.
//   - Anything else, such as a gap that ends where a segment begins: NO.
//
// A key's latest value that only one replica lacks is a missing-key defect.
//
// # Transaction indexes
//
// A broker searches the .txnindex for the aborted transactions in a fetch, and stops at the first entry whose last stable offset is at
// or beyond the fetch's end. If that offset is too high, the search misses later aborts, and a read_committed consumer gets aborted
// records once the replica leads. Kafka 4.4.0 can write such an entry when a replica catches up in bulk, and so can a mirror's first
// copy.
//
// A hidden open transaction counts as a defect, because a failover aborts it. An entry that hides only committed transactions passes.
//
// # Rare limits
//
//   - A harmless gap that was copied from a broker outside the inputs is an uncleaned-gap defect if it fits a NO case under Gaps.
//   - A record that the compared replica has deleted is checked only by its CRC, even if a third replica has it.
//   - If the last partitions of __mirror_state are lost together with their checkpoint entries, nothing may show it. A FAILED topic that
//     the mirror lacks then reads as "Not mirrored", so check the topics that the report's first line names.
//   - Topic ids and epoch files are checked only where they exist.
//   - The transaction index of a segment without an offset index is not checked, because a broker rebuilds both.
//   - A missing value is only a warning if its log also has gaps beyond the compared range, where a tombstone may have expired.
//
// # Speed
//
//	go test ./scenarios/audit -short=false -run '^$' -bench Audit -benchtime 2x
//
// The benchmark audits two logs of 1 GiB, and divides its CPU time by that of reading the same files from the page cache through
// CRC-32C. These results are from builds before release ee55c652, on two busy AMD EPYC cores, where the ratios vary by about a
// quarter between runs:
//
//   - Equal logs: 1.1 with batches of 16 KB, 1.6 with batches of 1 KB, and 2.5 with batches of 300 bytes.
//   - Logs that diverge halfway, with a failback prediction: 1.2 with batches of 16 KB.
//   - One million distinct keys compacted away on one side: 11 with batches of 16 KB. Explaining a gap takes further passes that decode
//     records and look up keys.
//
// "mirrorsim audit --json" on 60,000 replicas needs 85 MB.
package audit
