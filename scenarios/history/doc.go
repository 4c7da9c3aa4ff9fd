// Package history writes a run's history as lines of JSON, and reads such lines, from a run or from another system, back as
// events. A ledger.Topology and events go in and text comes out; text comes in and the same events come out, or a
// *format.SyntaxError that names the line. It judges nothing: that is for package checkers, and for CheckHistory of package
// scenarios. The page for users is docs/file-formats.md.
//
// Read header.go first: what stands in the first line, and names.go, which puts names on ids by it. Then kinds.go, the generated
// table of what each kind of event has, with forms.go and words.go: how a value is written. batch.go has the batches. writer.go and
// reader.go go line by line; line.go takes one line apart. page.go makes the tables of the page.
//
// # The design in the header
//
// Each field of the header's "design" says what the system under test does. An omitted field is false or 0.
//
//   - position_epoch, position_offset: it stores a last mirrored epoch, or a last mirrored offset.
//   - rewrites_epochs, rewrites_producers: it changes the leader epoch, or the producer id, of mirrored batches.
//   - reset_closes_transactions: it closes open transactions with MIRROR_PID_RESET.
//   - reset_aborts_transactions: those transactions count as aborted.
//   - hands_over_stopped: it lets any mirror start a stopped topic.
//   - drops_early_pauses: it may acknowledge a pause and never apply it.
//   - stops_deleted: it stops mirroring a topic that the source deleted.
//   - refuses_failed: it refuses to stop a topic with a FAILED partition.
//   - checks_reverse: it checks for a mirror loop before starting.
//   - lowers_offsets: it lowers every group offset above a truncation before it mirrors again.
//   - metadata_retry_us: it repeats an unanswered metadata fetch after this time.
//   - prompt_retries: it retries FAILED within about a minute, up to this many times in a row.
//   - reports_causes: it has a failure-cause-seen event for every cause of a failure.
//   - fetch_timeout_us: it waits at least this long for a response from the source.
//   - request_timeout_us: its brokers and clients wait at least this long for a broker that is only slow.
//   - metadata_refresh_us: it syncs metadata at this interval.
//   - cluster_numbers: a promoted cluster writes only in the leader epochs of its number (stop-bump=own-era). There is one per cluster.
//
// # Batches
//
// A question mark denotes an optional field. An offset, producer id or life beyond 2^53 is a decimal string.
//
//   - base_offset, last_offset, leader_epoch, crc: as kafka-dump-log prints them; the CRC identifies a batch across copies.
//   - producer_id?, producer_epoch?, base_sequence?: all three or none.
//   - transactional?, control?, coordinator_epoch?: control is abort, commit or reset, with one offset and no records.
//   - records?: per record, two unsigned 64-bit numbers that identify it in every copy, such as hashes of its key and a unique value.
//   - origin?: {"event": N, "node": "a0"}, the event that first appended the batch, on any cluster. Inferred if absent.
//     The time of that event is the batch's timestamp.
//   - deltas?: after compaction, the remaining offsets minus base_offset; there is one record per offset or delta.
//   - transactions?, groups?: the number of records, in __transaction_state and __consumer_offsets.
//   - transaction_records?: as many as transactions: client, producer_id, producer_epoch, state, partitions?.
//   - group_records?: as many as groups: group, generation, and member? (0 if empty), or for an offset partition, origin,
//     mirror?, offset, epoch, life, tombstone?, synced? (the source commit that was synced last: cluster, epoch, offset).
//   - states?: __mirror_state records: entry, mirror, partition, life (grows when the mirror or topic is re-created),
//     tombstone?, run, leader_epoch, and state and state_epoch, or epoch and offset.
//
// # Digests
//
// A digest is 16 hexadecimal digits: a hash of batches in order, from h = 0. Omit the event if you cannot compute it.
//
//	mix(h, w):   h = (h ^ w) * 0x9e3779b97f4a7c15;  return h ^ (h >> 29);
//	batch(h, b): h = mix(mix(h, b.base_offset), b.last_offset);
//	             h = mix(h, (uint32)b.leader_epoch | (uint64)b.crc << 32);
//	             return mix(h, (uint64)b.producer_id << 16 ^ (uint16)b.producer_epoch);
//
// A log's digest covers all its batches. The digest in a consumer-read event covers the batches from the offset "from" up to the offset
// "to". Under read_committed, it omits control batches and aborted batches. For example, this batch has the digest below it:
//
//	{"base_offset":0,"last_offset":2,"leader_epoch":1,"crc":2630794753,"producer_id":7,"producer_epoch":0}
//	4aadd0ad1da8c2df
package history
