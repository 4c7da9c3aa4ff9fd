package protocol

// OpenTransactions is D4: what a stop does with the transactions that are open in the log.
type OpenTransactions uint8

// The options of D4.
const (
	TruncateToLSO OpenTransactions = iota // truncate the log to the last stable offset
	AbortOpen                             // append an ABORT marker for each
	LeaveOpen                             // nothing
)

func (OpenTransactions) decision() Decision {
	return decide("D4", "open-transactions", "What does a stop do with open transactions?",
		"add-remove text, Remove 4.3; start-stop text, Stop 5.4; docs/protocol.md, section 7",
		option("truncate-to-lso", "It truncates to the last stable offset and waits for the ISR to follow."),
		option("abort", "It appends an ABORT marker for each, in producer id order."),
		option("leave", "It leaves them open."))
}

// OpenTransactionsAtStop is D4 (open-transactions; seed 000, Remove, 4.3; seed 004, Stop, 5.4; section 7 of the
// design): what the transactions step of the stop does.
func (c *Config) OpenTransactionsAtStop() OpenTransactions { return c.StopTransactions }

// LSOMoment is D50: which last stable offset a stop truncates to.
type LSOMoment uint8

// The options of D50.
const (
	LSOAtOnce     LSOMoment = iota // the present one, which is at most the present HW
	LSOAfterDrain                  // the one after the high watermark has reached the log end offset
)

func (LSOMoment) decision() Decision {
	return decide("D50", "lso-moment", "With open-transactions=truncate-to-lso, when is the last stable offset read?",
		"add-remove text, Remove 4.3; docs/protocol.md, section 7",
		option("at-once", "Immediately, so it is at most the current high watermark."),
		option("after-drain", "After the high watermark has reached the log end offset."))
}

// CutAwaitsDrain is D50 (lso-moment; seed 000, Remove, 4.3; section 7 of the design): true when a stop that truncates
// to the last stable offset first waits until HW = LEO (after-drain), false when it truncates at once (at-once).
func (c *Config) CutAwaitsDrain() bool { return c.LSOMoment == LSOAfterDrain }

// AbortFailure is D23: what a stop does when the append of an ABORT marker fails.
type AbortFailure uint8

// The options of D23.
const (
	AbortIgnored AbortFailure = iota // it goes on, and the transaction stays open
	AbortRetried                     // it appends again, and goes on once that succeeds
)

func (AbortFailure) decision() Decision {
	return decide("D23", "abort-failure", "What does a stop do when an ABORT marker cannot be appended?",
		"docs/protocol.md, section 7",
		option("ignore", "It continues, and the transaction stays open."),
		option("retry", "It retries until the marker is written, and continues only once the ISR has it."))
}

// RetriesAbort is D23 (abort-failure; section 7 of the design): true when an ABORT append that failed is done again
// before the stop goes on (retry), false when the stop goes on without it (ignore).
func (c *Config) RetriesAbort() bool { return c.AbortFailure == AbortRetried }

// ProducerIDs is D9: what becomes of the producer ids of mirrored batches.
type ProducerIDs uint8

// The options of D9.
const (
	IDsKeptAndReset ProducerIDs = iota // kept, and the stop appends MIRROR_PID_RESET
	IDsKept                            // kept, and the stop appends no reset
	IDsNegative                        // mapped below -1, where there is no producer state; no reset
	IDsOwnRange                        // as IDsKeptAndReset, and each cluster allocates from its own range
)

func (ProducerIDs) decision() Decision {
	return decide("D9", "producer-ids", "What happens to the producer ids of mirrored batches?",
		"add-remove text, Remove 4.5; start-stop text, Stop 5.5; docs/protocol.md, section 7",
		option("keep-and-reset", "They are kept, and the stop appends MIRROR_PID_RESET."),
		option("keep", "They are kept, with no reset marker."),
		option("map-negative", "An id >= 0 becomes -(id+2). Such batches have no producer state, so there is no reset marker."),
		option("own-range", "As keep-and-reset, and each cluster allocates ids from its own range, chosen by its cluster number."))
}

// ProducerIDRule returns the option of D9.
func (c *Config) ProducerIDRule() ProducerIDs { return c.ProducerIDs }

// FirstProducerID returns the lowest producer id that the cluster with the given number, from 1, allocates (D9). The reset marker
// protects only new producers. One that keeps its id across a failover needs an id that the destination gives to nobody else.
func (c *Config) FirstProducerID(cluster int) int64 {
	const idsPerCluster = 1_000_000_000_000
	if c.ProducerIDRule() != IDsOwnRange {
		return 0
	}
	return int64(cluster-1) * idsPerCluster
}

// MirroredProducer is D9 (producer-ids; seed 000, Remove, 4.5; seed 004, Stop, 5.5; section 7 of the design): the
// producer id under which a batch of producer id is appended at the destination, and whether the stop appends
// MIRROR_PID_RESET. keep-and-reset and own-range: id and true. keep: id and false. map-negative: -(id+2) for an id of at least 0, a
// negative one stays, and false, as such batches have no producer state.
func (c *Config) MirroredProducer(id int64) (mapped int64, reset bool) {
	switch c.ProducerIDRule() {
	case IDsKeptAndReset, IDsOwnRange:
		return id, true
	case IDsNegative:
		if id >= 0 {
			return -(id + 2), false
		}
	}
	return id, false
}

// ResetScope is D21: what MIRROR_PID_RESET clears.
type ResetScope uint8

// The options of D21.
const (
	ResetProducers                ResetScope = iota // the producer entries
	ResetProducersAndTransactions                   // the open transactions too
	ResetAndAbort                                   // likewise, and they count as aborted
)

func (ResetScope) decision() Decision {
	return decide("D21", "reset-scope", "What does MIRROR_PID_RESET clear?",
		"add-remove text, Remove 4.5; start-stop text, Stop 5.5; docs/protocol.md, section 7",
		option("producers", "Producer state only. An open transaction still holds back the last stable offset."),
		option("producers-and-transactions", "Producer state and open transactions, whose records then count as committed."),
		option("producers-and-abort", "Producer state and open transactions, which enter the transaction index as aborted. A "+
			"read_committed response ends at a reset marker that has aborted one. The cleaner ends such a transaction at that "+
			"marker too."))
}

// ResetRule returns the reset-scope option.
func (c *Config) ResetRule() ResetScope { return c.ResetScope }

// ResetClearsTransactions reports whether MIRROR_PID_RESET ends the open transactions (reset-scope).
func (c *Config) ResetClearsTransactions() bool { return c.ResetRule() != ResetProducers }

// ResetAbortsTransactions reports whether the transactions that MIRROR_PID_RESET ends count as aborted (reset-scope).
func (c *Config) ResetAbortsTransactions() bool { return c.ResetRule() == ResetAndAbort }

// ResetRerun is D53: whether a stop whose steps run again appends a second reset.
type ResetRerun uint8

// The options of D53.
const (
	ResetAgain   ResetRerun = iota // yes
	ResetSkipped                   // not where the newest batch is a reset
)

func (ResetRerun) decision() Decision {
	return decide("D53", "reset-rerun", "Does a stop that runs again append another reset marker?",
		"docs/protocol.md, section 7",
		option("again", "Yes."),
		option("skip-if-last-batch-is-reset", "Not if the last batch is already a reset marker."))
}

// ResetsAgain is D53 (reset-rerun; section 7 of the design): whether the reset step of a stop whose steps run again
// appends a reset. lastIsReset says that the newest batch of the log is one. again: always.
// skip-if-last-batch-is-reset: only where it is not.
func (c *Config) ResetsAgain(lastIsReset bool) bool {
	return c.ResetRerun == ResetAgain || !lastIsReset
}

// UnknownProducer is D35: the first batch of a producer that the partition does not know, with a sequence above 0.
type UnknownProducer uint8

// The options of D35.
const (
	AcceptUnknown   UnknownProducer = iota // accepted, as in Kafka since 2.5
	AcceptUnlessNew                        // accepted, unless the log has never had a batch
	RejectUnknown                          // UNKNOWN_PRODUCER_ID
)

func (UnknownProducer) decision() Decision {
	return decide("D35", "unknown-producer", "Is an unknown producer's first batch accepted with a sequence above 0?",
		"docs/protocol.md, section 4",
		option("accept", "Yes."),
		option("accept-unless-log-never-used", "Yes, unless the log has never held a batch."),
		option("reject", "No. The leader returns UNKNOWN_PRODUCER_ID."))
}

// UnknownProducer is D35 (unknown-producer; section 4 of the design): what a leader answers to the first batch of a
// producer that the partition does not know, when its sequence is not 0.
func (c *Config) UnknownProducer() UnknownProducer { return c.FirstBatch }
