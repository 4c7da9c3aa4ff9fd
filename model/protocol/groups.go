package protocol

import "math"

// OffsetClamp is D19: the upper bound of a synchronised group offset.
type OffsetClamp uint8

// The options of D19.
const (
	ClampNone  OffsetClamp = iota // none
	ClampLEO                      // the destination's log end offset
	ClampHW                       // the destination's high watermark
	ClampEpoch                    // that, and the end of the offset's epoch in the destination's log
	ClampLocal                    // the log end offset of the syncing broker's replica; the high watermark if it has none
)

func (OffsetClamp) decision() Decision {
	return decide("D19", "offset-clamp", "What is the upper bound of a synchronized group offset?",
		"add-remove text, Add 11; docs/protocol.md, section 9",
		option("none", "There is none."),
		option("leo", "The destination leader's log end offset."),
		option("hw", "The destination's high watermark."),
		option("hw-and-epoch", "The high watermark, and the local end of the offset's epoch. An offset whose epoch does not fit the "+
			"local log is skipped. One without an epoch, or at the log start offset, needs no match. One in a compaction gap may match "+
			"the next batch. A lowered one takes the local epoch."),
		option("local-leo", "The log end offset of the syncing broker's own replica, or the high watermark if it has none."))
}

// Clamp returns the upper bound of synchronized group offsets (D19).
func (c *Config) Clamp() OffsetClamp { return c.OffsetClamp }

// OffsetAtMost is D19 (offset-clamp; section 9 of the design): a source group's offset as it may be committed over a log with
// that end and high watermark, 0 or more. epochEnd is where the source's epoch of the record before the offset ends in that
// log: NoEpochEnd where the source has no epoch or the log agrees, below 0 where the log does not know the epoch. A negative
// answer: it may not be committed.
func (c *Config) OffsetAtMost(offset, logEnd, highWatermark, epochEnd int64) int64 {
	switch c.Clamp() {
	case ClampLEO, ClampLocal:
		return min(offset, logEnd)
	case ClampHW:
		return min(offset, highWatermark)
	case ClampEpoch:
		return min(offset, highWatermark, epochEnd)
	}
	return offset
}

// NoEpochEnd is an epoch that bounds nothing.
const NoEpochEnd int64 = math.MaxInt64

// OffsetReclamp is D31: group offsets that a truncation leaves above the log end.
type OffsetReclamp uint8

// The options of D31.
const (
	ReclampNone   OffsetReclamp = iota // they stay
	ReclampSynced                      // the synchronised ones are lowered
	ReclampAll                         // those that clients committed here too, and active groups rejoin
	ReclampFenced                      // as ReclampAll, at every stop too, and earlier syncs are fenced
)

func (OffsetReclamp) decision() Decision {
	return decide("D31", "offset-reclamp", "What happens to group offsets above a truncation point?",
		"docs/protocol.md, section 9",
		option("no", "They are kept."),
		option("synced", "Those written by the mirror are lowered to the last stable offset of the truncated log."),
		option("all", "All are lowered to the last stable offset before the next append, including those of local consumers and open "+
			"transactions. Active groups rejoin, and a new leader repeats the lowering. An offset keeps its epoch if that is older."),
		option("all-and-fence", "As all, and to the log end at every stop. A sync stays at or below the last stable offset. Each group "+
			"coordinator stores a token that fences earlier syncs, so a failover waits for all of them. Replicas and mirrors "+
			"remember where each discarded leader epoch was truncated. A position or a synced offset in such an epoch goes back there. "+
			"A group coordinator commits an empty batch before it gives a member an offset without an epoch. A leader catches up "+
			"with the metadata log before it returns records to a read_committed consumer at a new position."))
}

// LowersOffsets is D31 (offset-reclamp; section 9 of the design): whether the group offsets above a cut of the log are lowered
// to its last stable offset, before anything is appended there: the synchronised ones, and all others too.
func (c *Config) LowersOffsets() (synced, all bool) {
	return c.Reclamp() != ReclampNone, c.Reclamp() >= ReclampAll
}

// Reclamp returns what happens to group offsets above a truncation point (D31).
func (c *Config) Reclamp() OffsetReclamp { return c.OffsetReclamp }

// FencesOffsets reports whether group coordinators store a fencing token for each mirrored partition (D31).
func (c *Config) FencesOffsets() bool { return c.Reclamp() == ReclampFenced }

// OffsetAfterStop is D32: the sync of group offsets after the stop.
type OffsetAfterStop uint8

// The options of D32.
const (
	SyncStops     OffsetAfterStop = iota // it ends with the stop
	SyncContinues                        // it goes on
	SyncFenced                           // it ends with the stop, and nothing that was under way replaces a later commit
)

func (OffsetAfterStop) decision() Decision {
	return decide("D32", "offset-after-stop", "Are group offsets synchronized after a stop?",
		"docs/protocol.md, section 9",
		option("stops", "No, but a commit already in flight can still land."),
		option("continues", "Yes."),
		option("fenced", "No. The leader approves an offset only while MIRRORING, and the commit is a compare-and-set. The group "+
			"coordinator refuses it for a stopped topic."))
}

// OffsetsAfterStop is D32 (offset-after-stop; section 9 of the design): whether group offsets are synchronised for a topic that
// is stopped (continues), and otherwise whether what is under way at the stop may still be written (stops), or not (fenced).
func (c *Config) OffsetsAfterStop() OffsetAfterStop { return c.OffsetAfterStop }

// OffsetFloor is D44: the lower bound of a synchronised group offset.
type OffsetFloor uint8

// The options of D44.
const (
	FloorNone     OffsetFloor = iota // none
	FloorLogStart                    // the destination's log start offset
)

func (OffsetFloor) decision() Decision {
	return decide("D44", "offset-floor", "What is the lower bound of a synchronized group offset?",
		"docs/protocol.md, section 9",
		option("none", "There is none."),
		option("log-start", "The destination's log start offset. A raised offset has no leader epoch."))
}

// OffsetAtLeast is D44 (offset-floor; section 9 of the design): the same over a log that starts there.
func (c *Config) OffsetAtLeast(offset, logStart int64) int64 {
	if c.OffsetFloor == FloorLogStart {
		return max(offset, logStart)
	}
	return offset
}

// LagSign is D43: the lag that is shown for a destination ahead of its source.
type LagSign uint8

// The options of D43.
const (
	LagFloored LagSign = iota // 0
	LagSigned                 // "source behind"
)

func (LagSign) decision() Decision {
	return decide("D43", "lag-sign", "What lag is reported when the destination is ahead of the source?",
		"docs/protocol.md, section 2",
		option("floored", "Zero."),
		option("signed", "A negative lag, shown as \"source behind\"."))
}

// LagShown is D43 (lag-sign; section 2 of the design): the lag that DescribeMirrors shows for one of lag records, which is
// negative where the destination is ahead: 0 then (floored), or as it is (signed).
func (c *Config) LagShown(lag int64) int64 {
	if c.LagSign == LagFloored {
		return max(lag, 0)
	}
	return lag
}
