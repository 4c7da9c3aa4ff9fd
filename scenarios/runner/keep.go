package runner

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// keepOn returns the offsets that "compact keep=" keeps on one broker. The list describes the leader's log, so a replica that has not
// copied the leader's newest value of a key also keeps its own newest one.
func (r *performer) keepOn(broker id.Node, p id.Partition, keep []int64) []int64 {
	l := r.Ledger()
	own := l.Log(broker, p)
	if keep == nil || own == nil {
		return keep
	}
	onLeader := newestOffsets(l.Logs.OfCluster(l.Seek(p), l.Cluster(broker)))
	kept := slices.Clone(keep)
	for key, offset := range newestOffsets(own) {
		if onLeader[key] > offset {
			kept = append(kept, offset)
		}
	}
	slices.Sort(kept)
	return slices.Compact(kept)
}

// newestOffsets returns the offset of the newest record of each key, without those of open and aborted transactions. log may be nil.
func newestOffsets(log *ledger.Shadow) map[uint64]int64 {
	if log == nil {
		return nil
	}
	newest := map[uint64]int64{}
	for _, b := range log.Batches() {
		for i := 0; i < len(b.Records) && !log.Hidden(b); i++ {
			newest[b.Records[i].Key] = b.OffsetOf(i)
		}
	}
	return newest
}
