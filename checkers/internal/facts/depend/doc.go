// Package depend names the stored data on which a check depends. A fault outside the fault model excuses a violation only if it has
// damaged that data. Package ledger looks the damage up.
//
//	at := depend.At(cluster, partition)
//	why := l.DamageTo(at.MirrorStates(), at.Offset(group))
//
// # When and where damage counts
//
// Damage counts only if it came before the observation. That is the present event, unless a check that is evaluated later names an earlier
// one with [Place.AsOf] and [AsOf].
//
// A check of an operation names the event at which it began, with [Since]. Earlier damage to a log is then part of its
// input. So is the loss of a mirror state or a group's offset that had been stored again by then. A check of a group or a processor names
// the batches that it is about, with [Place.Reading].
//
// Most dependencies include the upstream clusters. Damage there counts only if this cluster mirrored the partition from there between the
// damage and the observation. In a chain, each mirror must have run at or after the time at which the damage could reach its source. A
// partition is mirrored from the request to start until it is STOPPED or deleted, even while it is paused or has failed. Damage on an old
// source therefore excuses nothing on the promoted cluster, until that cluster mirrors from it again.
//
// No dependency includes a cluster that has only copied from this one, or that no mirror of the topic connects to it. A check that reads
// another cluster's data only through a copy says so with [SeenFrom].
//
// # What damage excuses
//
// Each check has a class, which decides the damage that excuses it:
//
//   - A structural check, such as log-matching or mirror-prefix, compares logs as they are. Nothing excuses it.
//   - A per-record check, such as durability or client-records, is excused by damage to that record, to its partition's mirror state
//     since it was committed, or to the state of the transactional id that wrote it.
//   - A derived check, such as position-durable or ack-offset, infers from an earlier event what must hold now. It is excused by damage
//     to the partition's log or mirror state since that event, to the batches of its own producer, or to a key in the next list.
//   - A check of stored state, such as legal-state or reaches-desired, is excused by damage to the keys that it compares.
//
// A comparison of two clusters depends on both. In an internal topic, the damaged key must match too:
//
//   - A partition in __mirror_state excuses only checks of that partition.
//   - A transactional id in __transaction_state excuses only checks of that producer's responses and transactions, and of records that
//     its own may have replaced in compaction, and of a processor's offsets. If an open transaction's batches are deleted, it may be
//     any producer's on that partition.
//   - A group and partition in __consumer_offsets excuses only checks of that group's offset for that partition. An offset fence counts
//     for every group.
//   - A group's membership in __consumer_offsets excuses only the check that a reset of an active group's offsets is refused.
//
// A history file that only counts the records of an internal topic gives no keys, so each damaged record may have any key of that
// topic.
//
// A group's offset depends on the batches on either side of it. A processor depends on the transactions in its partitions, and a missing
// or repeated result also on the whole input: the loss of any input can reset the processor's position. Only damage since their first
// read or commit counts.
//
// If a fault removed a key's newer record, an older one that the new leader had compacted away is damaged too. Damage can also leave a
// log ending in a compaction gap, which no follower or mirror crosses until a batch follows it. That excuses their lag.
package depend
