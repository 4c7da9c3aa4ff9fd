package protocol

// AlignmentTruncation is D76: what decides how far alignment truncates?
type AlignmentTruncation uint8

// The options of D76.
const (
	TruncatesToLME        AlignmentTruncation = iota // lme
	TruncatesAtDivergence                            // divergence
)

func (AlignmentTruncation) decision() Decision {
	return decide("D76", "alignment-truncation", "What decides how far alignment truncates?",
		"add-remove text, Add 7; docs/protocol.md, section 6",
		option("lme", "The LME, before the first fetch."),
		option("divergence", "Only the divergence that the source reports, if there is an LME at all. The lookup refuses a source with "+
			"the same cluster number. Needs stop-bump=own-era and alignment-wait=source-then-isr-or-all, and is lme without them."))
}

// TruncatesOnlyAtDivergence reports whether alignment skips the truncation to the LME (D76). A fetch finds every divergence only if no two
// clusters write in one leader epoch, and only if alignment waits for that fetch.
func (c *Config) TruncatesOnlyAtDivergence() bool {
	_, asksSource := c.AlignmentWaits(false)
	return c.AlignmentTruncation == TruncatesAtDivergence && c.bumpOption() == BumpToOwnEra && asksSource
}

// FailoverCompaction is D77: may the cleaner remove a record in favour of one that was written after a failover?
type FailoverCompaction uint8

// The options of D77.
const (
	CompactsAcrossFailovers  FailoverCompaction = iota // across
	CompactsBetweenFailovers                           // between
)

func (FailoverCompaction) decision() Decision {
	return decide("D77", "failover-compaction", "May the cleaner remove a record in favour of one that was written after a failover?",
		"docs/protocol.md, section 4",
		option("across", "Yes. The cleaner knows nothing of mirroring."),
		option("between", "Not at once. The value that a key had at a reset marker stays as long as a tombstone does, so that a "+
			"cluster that fails back can refill its gaps from it."))
}

// KeepsFailoverValues reports whether compaction by key keeps the value that each key had at each reset marker (D77).
func (c *Config) KeepsFailoverValues() bool { return c.FailoverCompaction == CompactsBetweenFailovers }
