// Package metasync copies a source cluster's topics, partition counts, topic configs, ACLs and group offsets. One broker does this
// for each mirror: the coordinator for the hash of the mirror's name. Every broker calls [Syncer.Run] once per
// mirror.metadata.refresh.interval.ms. Almost nothing is retried, because the next sync finds whatever still differs. A sync
// that outlasts the interval finishes before the next one begins.
//
// With sync-recheck=versioned each write names the version of the source's state that it copies. The controller and the group
// coordinators store that version with the write and refuse older ones, whichever broker sends them and however late they arrive. The
// controller also refuses a write that its broker has abandoned (abandon.go).
//
// # Changed filters
//
// Excluding a mirroring topic by config fails it over, as in the prototype's enforceExcludePatterns. The model differs from the
// prototype in two ways:
//
//   - The controller refuses the stop if the topic is no longer excluded.
//   - The sync stops topics only for exclude entries that a config change has set, not for those that a stop request has added. If a
//     stop by pattern skips a paused topic, that topic therefore mirrors again once it is resumed.
//
// A sync reads the group filters from its broker's metadata at the moment when it has the source's list of groups. A sync in progress
// can therefore still commit the offset of a group that has just been excluded. An excluded group keeps the offsets that it has on the
// destination.
//
// # Versions
//
// For topics, configs and ACLs, the version is the metadata offset of the source's last such change. The controller stores one per
// source cluster. For a group offset, it is the source coordinator's epoch and the commit's offset in __consumer_offsets, stored with
// the synced offset, and with its tombstone once it has expired.
//
// An unmodified source reports no versions. The sync of topics, configs and ACLs then stays with one source broker until a request to it
// times out. A stale broker delays changes for as long as it is stale, and can undo one only after the sync has switched to it.
//
// # A pause during an alignment
//
// A pause can be accepted because the stored state is still MIRRORING from an earlier run. The new run's alignment then happens while
// the topic is paused. With config-sync=even-if-paused, that alignment still copies the configs. The controller accepts that write only
// if the leader's metadata is current.
//
// # Group offsets
//
// The sync finds the unfenced brokers and the coordinators in one source broker's metadata, so it can ask a coordinator that has just
// been deposed. It commits an unchanged offset again. The model stores no record for that, but the offset's retention begins again.
//
// With group-listing=all-brokers, the sync commits nothing until every source broker has listed its groups and every offset is bounded.
// It retries a failed lookup at a copy's leader for 30 s. Unlike the prototype's, it goes on without a group whose offsets the source
// does not return, and it does not delay the sync of ACLs or of other mirrors.
package metasync
