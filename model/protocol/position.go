package protocol

// Marker is D1: what a stop leaves in __mirror_state for a later failback.
type Marker uint8

// The options of D1.
const (
	MarkerNone           Marker = iota // nothing is recorded, and alignment truncates nothing
	MarkerOffset                       // the log end; alignment truncates to it
	MarkerEpoch                        // the last mirrored epoch; alignment truncates beyond it
	MarkerEpochAndOffset               // both; alignment truncates to the smaller
)

func (Marker) decision() Decision {
	return decide("D1", "marker", "What does a failover record for a later failback?",
		"add-remove text, Add 7 and Remove 4.4; start-stop text, Stop 5.2; docs/protocol.md, section 6",
		option("none", "Nothing. Alignment truncates nothing."),
		option("offset", "The log end offset. Alignment truncates to it."),
		option("epoch", "The last mirrored epoch (LME). Alignment truncates at the start of the first local epoch after it."),
		option("epoch-and-offset", "Both. Alignment truncates to the lower of the two."))
}

// MarkerParts is D1 (marker; seed 000, Add, 7 and Remove, 4.4; seed 004, Stop, 5.2; section 6 of the design): whether
// the last mirrored position has an epoch, and whether it has an offset. Neither: nothing is recorded, alignment cuts
// nothing.
func (c *Config) MarkerParts() (epoch, offset bool) {
	m := c.Marker
	return m == MarkerEpoch || m == MarkerEpochAndOffset, m == MarkerOffset || m == MarkerEpochAndOffset
}

// EpochSource is D2: which epoch a stop records as the last mirrored epoch.
type EpochSource uint8

// The options of D2.
const (
	EpochFromMirrored EpochSource = iota // of the newest batch that came from the source
	EpochFromLog                         // of the newest batch, own markers included
	EpochFromCache                       // of the newest entry of the leader-epoch cache
	EpochFromLeader                      // the partition's leader epoch
)

func (EpochSource) decision() Decision {
	return decide("D2", "epoch-source", "Which epoch is recorded as the LME?",
		"add-remove text, Add 7 and Remove 4.4; start-stop text, Stop 5.2; docs/protocol.md, section 6",
		option("mirrored", "That of the last batch that is neither a reset marker nor an ABORT marker."),
		option("log", "That of the last batch, including the stop's own markers. A log without a batch has no LME."),
		option("cache", "The latest entry of the leader-epoch cache."),
		option("leader", "The partition's leader epoch. The start-stop text says \"the current leader epoch\", but its prototype used "+
			"the cache."))
}

// MarkerRerun is D5: what happens to the position when the stop's steps run again.
type MarkerRerun uint8

// The options of D5.
const (
	RerunOverwrites   MarkerRerun = iota // the position is recorded anew
	RerunKeepsFirst                      // the one that this stop has recorded first stays
	RerunKeepsLongest                    // it stays unless a later leader has mirrored further
)

func (MarkerRerun) decision() Decision {
	return decide("D5", "marker-rerun",
		"What happens to the stored LME when a stop runs again after a crash or leader change?",
		"docs/protocol.md, section 7",
		option("overwrite", "It is overwritten."),
		option("keep-first", "The coordinator keeps the first LME of this stop, which it recognizes by a run number. An empty log "+
			"stores an empty LME, which may be overwritten."),
		option("keep-longest", "As keep-first, unless the new leader has mirrored beyond the stored offset. With stop-bump=own-era "+
			"and position-end=hw, a shorter log corrects it too."))
}

// KeepsFirstPosition is D5 (marker-rerun; section 7 of the design): keeps is true when a stop whose steps run again keeps the
// position that it has recorded first (keep-first, keep-longest), false when it records anew (overwrite). grows is true when it
// records anew all the same where the leader's log has mirrored batches behind the recorded offset (keep-longest).
func (c *Config) KeepsFirstPosition() (keeps, grows bool) {
	return c.MarkerRerun != RerunOverwrites, c.MarkerRerun == RerunKeepsLongest
}

// MarkerWrite is D6: whether the stop waits for a remote coordinator to store the position.
type MarkerWrite uint8

// The options of D6.
const (
	MarkerAwaited MarkerWrite = iota // the next step waits for the answer
	MarkerForgot                     // the next step follows at once, an error is not seen
)

func (MarkerWrite) decision() Decision {
	return decide("D6", "marker-write", "Does a stop wait for a remote coordinator to store the LME?",
		"start-stop text, Stop 5; docs/protocol.md, section 7",
		option("await", "Yes. The next step waits for the response, and a failed write is retried."),
		option("fire-and-forget", "No. The next step starts immediately, and an error is ignored."))
}

// AwaitsPosition is D6 (marker-write; seed 004, Stop, 5.2; section 7 of the design): true when the stop goes on only
// after a remote coordinator has stored the position (await), false when it goes on at once (fire-and-forget).
func (c *Config) AwaitsPosition() bool { return c.MarkerWrite == MarkerAwaited }

// PositionEnd is D40: which end of the log is the recorded offset.
type PositionEnd uint8

// The options of D40.
const (
	PositionAtLEO PositionEnd = iota // the log end offset, whether replicated or not
	PositionAtHW                     // the high watermark, once it has reached the log end offset
)

func (PositionEnd) decision() Decision {
	return decide("D40", "position-end", "Which offset is recorded as the last mirrored offset?",
		"docs/protocol.md, section 7",
		option("leo", "The log end offset, immediately."),
		option("hw", "The high watermark, once it has reached the log end offset."))
}

// PositionAwaitsHW is D40 (position-end; section 7 of the design): true when the stop waits until the high watermark
// equals the log end offset before it records an offset (hw), false when it records the log end offset at once (leo).
func (c *Config) PositionAwaitsHW() bool { return c.PositionEnd == PositionAtHW }
