package kip1279

// BumpAboveLog always requests an epoch above both the leader epoch and the last batch's.
func BumpAboveLog(s Stop) (minimum int32, needed bool) {
	return max(s.LeaderEpoch, LastBatchEpoch(s)) + 1, true
}

// BumpIfNotAbove skips the bump if the leader epoch is already above every epoch in the log and its cache.
func BumpIfNotAbove(s Stop) (minimum int32, needed bool) {
	last := max(LastBatchEpoch(s), s.Log.LatestEpoch())
	if s.LeaderEpoch > last {
		return s.LeaderEpoch, false
	}
	return last + 1, true
}

// Under BumpToOwnRange a leader epoch is generation<<20 | cluster<<16 | elections. Generation 0 belongs to no cluster.
const (
	clusterShift    = 16
	generationShift = 20
	lastGeneration  = 2047
)

// BumpToOwnRange requests the first epoch of this cluster's range in the next generation, so that no two promoted clusters write in
// the same epoch. Once the generations are used up, it adds one.
func BumpToOwnRange(s Stop) (minimum int32, needed bool) {
	highest := max(s.LeaderEpoch, LastBatchEpoch(s))
	if !OwnsEpoch(s.Cluster, s.RequestedEpoch) {
		highest = max(highest, s.RequestedEpoch) // a bump into the source's range may still be in flight
	}
	if generation := highest >> generationShift; generation < lastGeneration {
		return (generation+1)<<generationShift | int32(s.Cluster)<<clusterShift, true
	}
	return highest + 1, true
}

// OwnsEpoch reports whether epoch is in a range that BumpToOwnRange reserves for the cluster.
func OwnsEpoch(cluster uint8, epoch int32) bool {
	return epoch>>generationShift > 0 && (epoch>>clusterShift)&15 == int32(cluster)
}

// AdmitsEpoch reports whether the leader may append a mirrored batch. If not, the partition goes to EPOCH_FENCING. A batch keeps the
// source's epoch, and a consumer that sees one above the leader epoch rejects the cluster's metadata as stale.
func (r FetchRules) AdmitsEpoch(batchEpoch, leaderEpoch int32) bool {
	return !r.FencesEpochs || batchEpoch <= leaderEpoch
}

// BumpAhead is MirrorFetcherThread.validateLeaderEpoch: it requests a bump once mirrored batches come close to the leader epoch.
// An empty fetch response counts as a batch of epoch None. Unless needed is true, minimum is not used.
func (r FetchRules) BumpAhead(batchEpoch, sourceLeaderEpoch, leaderEpoch int32) (minimum int32, needed bool) {
	if r.OtherBump != nil {
		return r.OtherBump(batchEpoch, sourceLeaderEpoch, leaderEpoch)
	}
	const margin, headroom = 3, 10
	return sourceLeaderEpoch + headroom, r.FencesEpochs && leaderEpoch-batchEpoch < margin
}
