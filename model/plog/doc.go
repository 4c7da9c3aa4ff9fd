// Package plog is one replica's partition log as Kafka keeps it: batches, leader-epoch cache, producer state, open and
// aborted transactions, high watermark and last stable offset, with truncation, retention and recovery (section 4 of
// the design). Batches enter through AppendLeader (a leader's own appends) and AppendAsIs (followed and mirrored
// ones); what leaves are views for fetches (Read), answers to endOffsetFor, and the events of every act, read back
// after it.
//
// Segments, producer snapshots, the transaction index and the leader-epoch checkpoint are stored in a disk.Partition;
// Open rebuilds everything else. cmd/dev/conform compares the package with Kafka's UnifiedLog (docs/fidelity.md).
// Who may append, when the high watermark moves and what a truncation is for is decided
// elsewhere: the log knows no leader, no replica set and no mirror.
//
// Read log.go first, then epochs.go, producers.go, transactions.go, watermark.go, truncate.go and compact.go; recover.go and
// snapshot.go are what a start makes of the files, report.go what it tells of the log.
//
// # Kafka behaviours that can be surprising
//
//   - A lower leader epoch removes every cache entry at or above it, even before the new leader writes.
//   - A follower rejects non-transactional data from a producer with an open transaction. A mirror fails with append-rejected.
//   - After a restart, only a producer's last batch is recognized as a duplicate. Markers are never deduplicated.
//   - A truncation or restart can forget a producer, and its open transaction, if its batches are below the log start offset.
//   - A restart closes a gap at the log end, and releases the LSO from markers that are not yet replicated.
//   - The LSO can be below the log start offset.
//   - When several batches are appended at once, the transaction index can record a last stable offset that is too high. A
//     read_committed fetch then misses an abort (the finding aborted-read-after-bulk-copy).
//
// # Differences from Kafka
//
// The comparison with Kafka 4.4.0 accepts three deliberate differences. Each needs a sequence of batches that no single leader would
// accept. In a simulation, that happens only if two clusters use the same producer id and no reset marker separates their batches.
//
//   - Failed replay: the log forgets an open transaction, the same producer id writes non-transactional data, and crash recovery finds
//     both in one segment. Kafka fails to load the log, with INVALID_TXN_STATE. The model loads it.
//   - Partial append: one of several fetched batches is rejected. Kafka appends none of them. The model appends those before it.
//   - A producer's epoch falls and rises again within one append. Kafka keeps the producer's earlier batches for duplicate detection.
//     The model forgets them.
//
// The comparison does not reach these differences:
//
//   - In Kafka, a consumer's fetch moves a high watermark that is inside a batch to that batch's start, and can lower the last stable
//     offset after a truncation. The model does neither.
//   - Before Kafka searches the transaction index, it rounds the end of a fetch up to the next entry of the offset index. By default
//     that index has one entry for every 4 KiB. In the model and in the comparison it has one for every batch, so with small batches the
//     model misses aborts more often.
//   - In a simulation, segments roll only for compaction or after 256 deleted batches. After a crash, the model's log start offset can
//     move back only within the first batch. Kafka's can move back to its last checkpoint.
//   - A new producer may start at any sequence, as in Kafka 4.4.0 and the KIP-1279 prototype. With KAFKA-15591, announced for Kafka 4.5,
//     a partition that never held a record accepts only sequence 0.
package plog
