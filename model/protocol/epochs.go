package protocol

import "mirrorsim/model/kip1279"

// StopBump is D7: the new leader epoch at the stop.
type StopBump uint8

// The options of D7.
const (
	BumpPlusOne       StopBump = iota // leader epoch + 1
	BumpAboveLog                      // the greater of leader epoch and newest batch's epoch, + 1
	BumpAbovePosition                 // the greatest of these two and the recorded epoch, + 1
	BumpIfNotAbove                    // as BumpAboveLog, but none where the leader epoch is above the cache's
	BumpToOwnEra                      // the first epoch of the next era, of which each cluster has its own part
)

func (StopBump) decision() Decision {
	return decide("D7", "stop-bump", "Which leader epoch does a stop request?",
		"add-remove text, Add 9 and Remove 4.2; start-stop text, Stop 5.3; docs/protocol.md, section 5",
		option("plus-one", "Leader epoch + 1."),
		option("above-log", "max(leader epoch, epoch of the last batch) + 1."),
		option("above-position", "max(leader epoch, epoch of the last batch, LME) + 1."),
		option("if-not-above", "As above-log, but no bump if the leader epoch is already above the latest one in the epoch cache."),
		option("own-era", "The start of a range reserved for this cluster: n * 2^20 + cluster * 2^16, where each run of a stop raises "+
			"n, up to 2,047, also above a bump that is still in flight. No two promoted clusters write in the same epoch. Epochs can "+
			"still collide, as with equal cluster numbers, so the source also compares the last batches of each mirror with its own. "+
			"The controller accepts a bump only in the leader epoch in which it was sent, and a new epoch ends a stopping leader's "+
			"fetcher. A mirror keeps its epoch ahead of its batches, but does not follow the leader epoch of an idle source."))
}

// FencesBumps reports whether a bump takes effect only in the leader epoch in which it was sent, and whether a new epoch during STOPPING
// ends the fetcher (stop-bump=own-era).
func (c *Config) FencesBumps() bool { return c.bumpOption() == BumpToOwnEra }

// ComparesMirrorTail reports whether a mirror's fetch carries its last batches (stop-bump=own-era). That needs an exact copy.
func (c *Config) ComparesMirrorTail() bool {
	_, ownEra := c.OwnsEpoch(0, 0)
	producer, _ := c.MirroredProducer(0)
	return ownEra && producer == 0 && c.MirroredEpoch(0, -1) == 0
}

// OwnsEpoch reports whether a leader epoch lies in one of the ranges that stop-bump=own-era reserves for the cluster. Under the
// other options known is false.
func (c *Config) OwnsEpoch(epoch int32, cluster uint8) (owns, known bool) {
	known = c.bumpOption() == BumpToOwnEra
	return known && kip1279.OwnsEpoch(cluster, epoch), known
}

// BumpTarget is D7 (stop-bump; seed 000, Remove, 4.2; seed 004, Stop, 5.3; section 5 of the design): the leader epoch
// that the stop asks for as its minimum. lastBatchEpoch is of the newest batch and recorded of the recorded position,
// each -1 where there is none; cluster, below 16, is the one that stops. The second result is false when no bump is needed;
// only if-not-above ever says so.
func (c *Config) BumpTarget(leaderEpoch, lastBatchEpoch, recorded int32, cluster uint8) (int32, bool) {
	return c.StopRules().Bump(kip1279.Stop{Batches: []kip1279.Batch{{LeaderEpoch: lastBatchEpoch}}, LeaderEpoch: leaderEpoch,
		Cluster: cluster, Stored: &kip1279.LME{Epoch: recorded}})
}

// BatchEpoch is D8: the leader epoch of a mirrored batch.
type BatchEpoch uint8

// The options of D8.
const (
	EpochPreserved BatchEpoch = iota // the one that it has at the source
	EpochRewritten                   // the destination's leader epoch
)

func (BatchEpoch) decision() Decision {
	return decide("D8", "batch-epoch", "Which leader epoch does a mirrored batch carry?",
		"add-remove text, Add 9; docs/protocol.md, section 5",
		option("preserve", "The one it has at the source."),
		option("rewrite", "The destination's current leader epoch."))
}

// MirroredEpoch is D8 (batch-epoch; seed 000, Add, 9; section 5 of the design): the leader epoch under which a batch of
// the source's epoch source is appended by a leader of epoch local: source (preserve) or local (rewrite).
func (c *Config) MirroredEpoch(source, local int32) int32 {
	if c.BatchEpoch == EpochRewritten {
		return local
	}
	return source
}

// EpochFloor is D15: how the destination's leader epoch stands to the epochs of mirrored batches.
type EpochFloor uint8

// The options of D15.
const (
	FloorUnconstrained EpochFloor = iota // independent; followers accept higher batch epochs
	FloorRefusing                        // independent; followers refuse higher batch epochs
	FloorFenced                          // at or above every mirrored epoch, by EPOCH_FENCING
	FloorExact                           // likewise, raised no further than need be
	FloorFencedPlusOne                   // as FloorFenced, but each bump goes one higher
)

func (EpochFloor) decision() Decision {
	return decide("D15", "epoch-floor",
		"Must the destination's leader epoch keep up with the epochs of mirrored batches?",
		"docs/protocol.md, section 5",
		option("unconstrained", "No, and followers accept batches above their leader epoch."),
		option("unconstrained-refusing", "No, but followers skip batches above their leader epoch."),
		option("fenced", "Yes. A higher batch waits for EPOCH_FENCING. One within 3 triggers a bump to the source's epoch + 10. An "+
			"empty fetch counts as epoch -1."),
		option("fenced-exactly", "Yes, but the epoch is raised only when it is too low, and only to the source's epoch."),
		option("fenced-plus-one", "As fenced, but to the source's epoch + 11, as in the July 2026 prototype."))
}

// Floor is D15 (epoch-floor; section 5 of the design): how the destination's leader epoch stands to the epochs of
// mirrored batches.
func (c *Config) Floor() EpochFloor { return c.EpochFloor }

// FollowerAccepts tells whether a destination follower appends a fetched batch of epoch batchEpoch while its own leader
// epoch is leaderEpoch. unconstrained accepts every batch; unconstrained-refusing and fenced skip one above the leader
// epoch, as ordinary replication does.
func (f EpochFloor) FollowerAccepts(batchEpoch, leaderEpoch int32) bool {
	return f == FloorUnconstrained || batchEpoch <= leaderEpoch
}

// LeaderAccepts tells whether the destination leader appends a batch that its mirror fetcher brought: under the fenced options
// only one that is not above the leader epoch.
func (f EpochFloor) LeaderAccepts(batchEpoch, leaderEpoch int32) bool {
	return f.rules().AdmitsEpoch(batchEpoch, leaderEpoch)
}

func (f EpochFloor) rules() kip1279.FetchRules {
	r := kip1279.FetchRules{FencesEpochs: f >= FloorFenced}
	switch f {
	case FloorExact:
		r.OtherBump = bumpToSourceEpoch
	case FloorFencedPlusOne:
		r.OtherBump = bumpAheadPlusOne
	}
	return r
}

// Bump tells whether the destination's leader epoch is to be raised over the source's epoch, a batch's or its leader's,
// and to which minimum: under fenced, where the leader epoch is less than 3 above it, to the source's leader epoch + 10;
// under fenced-exactly, where it is below, to the source's leader epoch.
func (f EpochFloor) Bump(sourceEpoch, sourceLeaderEpoch, leaderEpoch int32) (minimum int32, needed bool) {
	return f.rules().BumpAhead(sourceEpoch, sourceLeaderEpoch, leaderEpoch)
}

// KeepsAhead reports whether the leader epoch is bumped before the source's epochs reach it.
func (f EpochFloor) KeepsAhead() bool { return f == FloorFenced || f == FloorFencedPlusOne }

// BumpDone is D28: when a bump counts as done.
type BumpDone uint8

// The options of D28.
const (
	BumpDoneByMetadata BumpDone = iota // when the requesting broker's own image shows it
	BumpDoneByResponse                 // when the controller has answered
)

func (BumpDone) decision() Decision {
	return decide("D28", "bump-done", "When is a leader epoch bump complete?",
		"docs/protocol.md, section 5",
		option("metadata", "When the requesting broker's metadata shows it."),
		option("response", "When the controller responds."))
}

// BumpAwaitsMetadata is D28 (bump-done; section 5 of the design): true when a bump is done once the requesting broker's
// own metadata shows it (metadata), false when the controller's answer is enough (response).
func (c *Config) BumpAwaitsMetadata() bool { return c.BumpDone == BumpDoneByMetadata }

// BumpCompare is D45: how the leader epoch in metadata is held against the asked minimum.
type BumpCompare uint8

// The options of D45.
const (
	CompareAtLeast BumpCompare = iota // at or above the minimum
	CompareAbove                      // above the minimum
)

func (BumpCompare) decision() Decision {
	return decide("D45", "bump-compare", "Which leader epoch satisfies a bump request?",
		"docs/protocol.md, section 5",
		option("at-least", "The requested minimum or higher."),
		option("above", "Only one above the requested minimum."))
}

// BumpSeen is D45 (bump-compare; section 5 of the design): whether a broker whose metadata shows the leader epoch shown
// sees a bump done for which it asked the minimum asked: shown >= asked (at-least) or shown > asked (above).
func (c *Config) BumpSeen(shown, asked int32) bool {
	if c.BumpCompare == CompareAbove {
		return shown > asked
	}
	return shown >= asked
}
