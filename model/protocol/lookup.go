package protocol

// LookupFailure is D13: what a failed position lookup means.
type LookupFailure uint8

// The options of D13.
const (
	FailureIsMinusOne LookupFailure = iota // as if there were no position: everything is copied again
	FailureIsRetried                       // PREPARING stays and asks again
)

func (LookupFailure) decision() Decision {
	return decide("D13", "lookup-failure", "What happens when the LME lookup fails or times out?",
		"docs/protocol.md, section 6",
		option("minus-one", "The LME counts as -1, and everything is copied again."),
		option("retry", "The lookup is retried."))
}

// RetriesLookup is D13 (lookup-failure; section 6 of the design): true when a lookup that failed is asked again
// (retry), false when it counts as the answer -1 (minus-one).
func (c *Config) RetriesLookup() bool { return c.LookupFailure == FailureIsRetried }

// LookupAbove is D14: what alignment does with a last mirrored epoch above every local epoch.
type LookupAbove uint8

// The options of D14.
const (
	AboveCutsAll  LookupAbove = iota // truncate to 0
	AboveKeepsAll                    // truncate nothing
)

func (LookupAbove) decision() Decision {
	return decide("D14", "lookup-above", "What does alignment do when the LME is above every local epoch?",
		"add-remove text, Add 7; docs/protocol.md, section 6",
		option("cut-all", "It truncates the whole log."),
		option("keep-all", "It truncates nothing."))
}

// AboveKeepsAll is D14 (lookup-above; seed 000, Add, 7; section 6 of the design): true when alignment truncates nothing
// for a last mirrored epoch above every local one (keep-all), false when it truncates everything (cut-all).
func (c *Config) AboveKeepsAll() bool { return c.LookupAbove == AboveKeepsAll }

// LookupOver is D22: over which mirrors the answer to a position lookup is taken.
type LookupOver uint8

// The options of D22.
const (
	LookupSameName  LookupOver = iota // the mirror of the asker's mirror name only
	LookupMax                         // the greatest position of all mirrors whose source was the asker
	LookupLatestRun                   // the position that was stored last among them
	LookupOwnToo                      // that, or the asker's own LME if it is newer; needs BumpToOwnEra
)

func (LookupOver) decision() Decision {
	return decide("D22", "lookup-over",
		"Which LME does a lookup return when several mirrors have copied from the requester?",
		"docs/protocol.md, section 6",
		option("same-name", "That of the mirror with the requester's mirror name, or -1."),
		option("max", "The highest."),
		option("latest-run", "The one stored last, under any mirror name: by the leader epoch of its stop, and then by run number. "+
			"A run is one start of a partition in a mirror."),
		option("latest-run-or-own", "As latest-run, or the LME of the requester's own last stop if that has a higher epoch, or else a "+
			"higher offset. It needs stop-bump=own-era, or the logs can diverge."))
}

// LookupOver is D22 (lookup-over; section 6 of the design): over which mirrors the answer to a position lookup is
// taken.
func (c *Config) LookupOver() LookupOver { return c.LookupMirrors }

// LookupMissing is D49: what an answer without a row for the partition means.
type LookupMissing uint8

// The options of D49.
const (
	MissingIsMinusOne       LookupMissing = iota // no position: everything is copied again
	MissingFails                                 // the partition cannot go on; see D36
	MissingFailsOverRecords                      // it cannot where its log holds records
)

func (LookupMissing) decision() Decision {
	return decide("D49", "lookup-missing", "What happens when the source has no LME for the partition?",
		"add-remove text, Add 7; docs/protocol.md, section 6",
		option("minus-one", "The LME counts as -1: the log is truncated to 0 and copied from scratch."),
		option("fail", "The partition fails."),
		option("fail-over-records", "The partition fails, with no retry, if its log holds anything other than a stop's markers."))
}

// MissingRowFails is D49 (lookup-missing; seed 000, Add, 7; section 6 of the design): true when a partition whose
// lookup is answered without its row cannot go on (fail), false when the answer counts as -1 (minus-one). records says that
// its log holds a batch that no stop appends, which fail-over-records goes by.
func (c *Config) MissingRowFails(records bool) bool {
	return c.LookupMissing == MissingFails || records && c.LookupMissing == MissingFailsOverRecords
}
