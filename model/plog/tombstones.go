package plog

import "slices"

// NeededTombstones returns the offsets of the tombstones that are the newest record of their key, and delete a value at one of the kept
// offsets. Kafka's cleaner removes a key's older values no later than its tombstone, or the key would come back.
func (l *Log) NeededTombstones(kept []int64) (offsets []int64) {
	const none = -1
	tombstones := map[uint64]int64{} // by key, for the newest record
	for _, b := range slices.Backward(l.files.Batches) {
		if l.aborted(b) {
			continue
		}
		for i, r := range slices.Backward(b.Records) {
			switch tombstone, seen := tombstones[r.Key]; {
			case !seen && r.Tombstone():
				tombstones[r.Key] = b.OffsetOf(i)
			case !seen:
				tombstones[r.Key] = none
			case tombstone != none && !r.Tombstone() && slices.Contains(kept, b.OffsetOf(i)):
				offsets, tombstones[r.Key] = append(offsets, tombstone), none
			}
		}
	}
	return offsets
}
