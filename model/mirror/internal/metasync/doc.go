// Package metasync copies a source cluster's topics, partition counts, topic configs, ACLs and group offsets. One broker does this
// for each mirror: the coordinator for the hash of the mirror's name. Every broker calls [Syncer.Run] once per
// mirror.metadata.refresh.interval.ms. Nothing is retried, because the next sync finds whatever still differs.
//
// With sync-recheck=versioned each write names the version of the source's state that it copies. The controller and the group
// coordinators store that version with the write and refuse older ones, whichever broker sends them and however late they arrive.
package metasync
