package protocol

// FetchBound is D10: how far the mirror fetcher reads.
type FetchBound uint8

// The options of D10.
const (
	BoundHW  FetchBound = iota // up to the source's high watermark
	BoundLSO                   // up to the source's last stable offset
)

func (FetchBound) decision() Decision {
	return decide("D10", "fetch-bound", "How far does the mirror fetcher read?",
		"add-remove text, Add 8; docs/protocol.md, section 10",
		option("hw", "To the source's high watermark."),
		option("lso", "To the source's last stable offset."))
}

// FetchesCommittedOnly is D10 (fetch-bound; seed 000, Add, 8; section 10 of the design): true when the mirror fetcher
// reads as a read_committed consumer, up to the last stable offset (lso), false for the high watermark (hw).
func (c *Config) FetchesCommittedOnly() bool { return c.FetchBound == BoundLSO }

// Divergence is D11: what the destination leader does when the source's history differs while MIRRORING.
type Divergence uint8

// The options of D11.
const (
	DivergenceTruncates Divergence = iota // truncate as a follower does, and fetch again
	DivergenceIgnored                     // fetch again at the same offset
	DivergenceFails                       // truncate, then FAILED, or ULE_RECOVERY with unclean support
	DivergenceRecovers                    // truncate, or ULE_RECOVERY with unclean support; what may be missing below is copied again
	DivergenceRefills                     // as DivergenceRecovers, but compaction gaps are refilled in place before the truncation
)

func (Divergence) decision() Decision {
	return decide("D11", "divergence", "What happens when the source's log diverges during MIRRORING?",
		"add-remove text, Add 8; docs/protocol.md, section 10",
		option("truncate", "The leader truncates like a follower and fetches again."),
		option("ignore", "The leader repeats the same fetch."),
		option("fail-or-recover", "The leader truncates and is FAILED with no retry. With mirror.unclean.leader.election.enable it "+
			"enters ULE_RECOVERY instead."),
		option("truncate-or-recover", "The leader truncates, through ULE_RECOVERY with mirror.unclean.leader.election.enable. It also "+
			"copies again any range that compaction or a gap could hide. An empty log that starts above the source's is restarted at "+
			"the source's log start offset."),
		option("refill-first", "As truncate-or-recover, but no shared record is truncated. Before any truncation, the leader and each "+
			"follower fetch the range with their compaction gaps into a side log. They restore the missing records of their own "+
			"leader epochs, and rebuild producer state and the transaction index. Fetch responses carry the epochs inside gaps and "+
			"the cleaner's offset. A gap whose superseding record can no longer come stays suspect: it is refilled from each later "+
			"source or leader, and from a follower that still has the records. The finding cut-into-a-gap lists or links all the rules."))
}

// OnDivergence is D11 (divergence; seed 000, Add, 8; sections 6 and 10 of the design): what the destination leader does
// when a fetch in MIRRORING is answered with a divergence.
func (c *Config) OnDivergence() Divergence { return c.Divergence }

// RecopiesHiddenRecords reports whether a mirror copies again what compaction or an empty log could hide from a fetch (D11).
func (c *Config) RecopiesHiddenRecords() bool {
	return c.OnDivergence() == DivergenceRecovers || c.RefillsGaps()
}

// RefillsGaps reports whether a replica refills its compaction gaps before it truncates, instead of truncating down to them (D11).
func (c *Config) RefillsGaps() bool { return c.OnDivergence() == DivergenceRefills }

// FetchAbove is D33: what a leader answers to a last fetched epoch above all entries of its leader-epoch cache.
type FetchAbove uint8

// The options of D33.
const (
	AboveOutOfRange FetchAbove = iota // OFFSET_OUT_OF_RANGE
	AboveNewest                       // its newest epoch and its LEO, as a divergence
)

func (FetchAbove) decision() Decision {
	return decide("D33", "fetch-above", "How does a leader answer a fetch whose last epoch is above all of its own?",
		"docs/protocol.md, section 4",
		option("out-of-range", "With OFFSET_OUT_OF_RANGE."),
		option("newest", "With a divergence at its latest epoch and log end offset, unless the fetch is below its log start offset. "+
			"Only followers and mirrors get that answer."))
}

// AnswersNewestAbove is D33 (fetch-above; section 4 of the design): true when a fetch with an epoch above all entries
// of the leader is answered with the leader's newest epoch and LEO as a divergence (newest), false when it is answered
// with OFFSET_OUT_OF_RANGE (out-of-range).
func (c *Config) AnswersNewestAbove() bool { return c.FetchAbove == AboveNewest }

// ISRJoin is D34: what a follower of a mirrored partition needs to join the ISR, beside an LEO at or above HW.
type ISRJoin uint8

// The options of D34.
const (
	JoinByEpochStart ISRJoin = iota // an LEO at or above the leader's at its election, or the cut since
	JoinByLastEpoch                 // an LEO that the leader's cache gives to its newest epoch
)

func (ISRJoin) decision() Decision {
	return decide("D34", "isr-join",
		"Besides reaching the high watermark, what does a follower of a mirrored partition need to join the ISR?",
		"docs/protocol.md, section 4",
		option("epoch-start", "It must reach the leader's log end offset at election, or a later truncation point below that."),
		option("last-epoch", "Its log end offset must lie in the latest epoch of the leader's cache."))
}

// JoinsByLastEpoch is D34 (isr-join; section 4 of the design): true when a follower of a mirrored, not stopped
// partition joins the ISR once the leader's cache gives the leader's newest epoch for its LEO (last-epoch), false when
// its LEO has to be at or above the leader's at its election, lowered to the cut when the leader truncates
// (epoch-start).
func (c *Config) JoinsByLastEpoch() bool { return c.ISRJoin == JoinByLastEpoch }
