package protocol

// AbortIndex is D80: which last stable offset does a replica write into its transaction index when it appends several batches at once?
type AbortIndex uint8

// The options of D80.
const (
	IndexAfterFetch AbortIndex = iota // kafka
	IndexAtMarker                     // at-marker
)

func (AbortIndex) decision() Decision {
	return decide("D80", "abort-index", "Which last stable offset does a replica index for an abort that it copies with later batches?",
		"docs/protocol.md, section 4",
		option("kafka", "The first offset of the oldest transaction of another producer, even if that begins later in the same fetch. It "+
			"can be above the aborting producer's next transaction, which a bounded read_committed fetch then does not list."),
		option("at-marker", "The one at the ABORT marker, as the leader has."))
}

// IndexesAfterFetch reports whether the later batches of an append count for the last stable offset of an abort (D80).
func (c *Config) IndexesAfterFetch() bool { return c.AbortIndex == IndexAfterFetch }
