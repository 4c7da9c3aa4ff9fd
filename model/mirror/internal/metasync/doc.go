// Package metasync copies a source cluster's topics, partition counts, topic configs, ACLs and group offsets. One broker does this
// for each mirror: the coordinator for the hash of the mirror's name. Every broker calls [Syncer.Run] once per
// mirror.metadata.refresh.interval.ms. Nothing is stored or retried, because the next sync finds whatever still differs.
package metasync
