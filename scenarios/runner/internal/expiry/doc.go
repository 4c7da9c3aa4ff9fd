// Package expiry has Kafka's rules for what expires when: records by retention.ms, tombstones and transaction markers by
// delete.retention.ms, and committed offsets by offsets.retention.minutes. The runner applies them at each retention check.
//
// The model has no segments, so each rule takes the earliest time that Kafka allows. Retention treats every batch as a segment of its
// own. The cleaner reaches a batch as soon as a later one has taken it out of the active segment.
//
//	before, next := expiry.Retention(batches, highWatermark, 7*expiry.Day, now)
package expiry
