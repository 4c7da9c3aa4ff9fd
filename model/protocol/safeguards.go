package protocol

// BelowSourceStart is D61: what happens to a truncated log that lies wholly below the source's log start offset?
type BelowSourceStart uint8

// The options of D61.
const (
	BelowStartDropped           BelowSourceStart = iota // drop
	BelowStartKept                                      // keep
	BelowStartDropsTransactions                         // drop-transactions
)

func (BelowSourceStart) decision() Decision {
	return decide("D61", "below-source-start", "What happens to a truncated log that lies wholly below the source's log start offset?",
		"docs/protocol.md, section 10",
		option("drop", "It is discarded and restarted at the source's log start offset, because it cannot be verified."),
		option("keep", "It is kept, and the ordinary fetch rules apply."),
		option("drop-transactions", "As drop. A log with an open transaction is also restarted when the source's log start offset "+
			"reaches its end."))
}

// DropsBelowSourceStart reports whether the leader discards a log that lies wholly below the source's log start offset
// (D61).
func (c *Config) DropsBelowSourceStart() bool { return c.belowStartOption() != BelowStartKept }

// DropsDeletedTransactions reports whether a mirror forgets its open transactions once the source has deleted its whole log (D61).
func (c *Config) DropsDeletedTransactions() bool {
	return c.belowStartOption() == BelowStartDropsTransactions
}

func (c *Config) belowStartOption() BelowSourceStart { return c.BelowSourceStart }

// SourceLacks is D62: what does alignment do when the source lacks the topic or partition?
type SourceLacks uint8

// The options of D62.
const (
	LacksKeepsLog   SourceLacks = iota // keep-log
	LacksMeansNoLME                    // no-lme
	LacksConfirmed                     // confirm
)

func (SourceLacks) decision() Decision {
	return decide("D62", "source-lacks", "What does alignment do when the source lacks the topic or partition?",
		"docs/protocol.md, section 6",
		option("keep-log", "It leaves the log alone. A missing partition is FAILED, and a missing topic follows source-deleted."),
		option("no-lme", "It treats the response as one without an LME (see lookup-missing)."),
		option("confirm", "As keep-log, but a source broker catches up with its metadata log before it answers an LME lookup, and "+
			"before it tells any mirror that the topic or partition is missing."))
}

// ReportsMissingPartition reports whether an LME lookup distinguishes a missing partition from a missing LME (D62).
func (c *Config) ReportsMissingPartition() bool { return c.lacksOption() != LacksMeansNoLME }

// ConfirmsMissing reports whether a source broker needs current metadata to answer an LME lookup, or to tell a mirror that a partition
// does not exist (D62).
func (c *Config) ConfirmsMissing() bool { return c.lacksOption() == LacksConfirmed }

func (c *Config) lacksOption() SourceLacks { return c.SourceLacks }

// SyncRecheck is D63: does a metadata sync check that its inputs are still current before it writes?
type SyncRecheck uint8

// The options of D63.
const (
	SyncRechecked SyncRecheck = iota // recheck
	SyncUnchecked                    // none
	SyncVersioned                    // versioned
)

func (SyncRecheck) decision() Decision {
	return decide("D63", "sync-recheck", "Does a metadata sync check that its inputs are still current before it writes?",
		"docs/protocol.md, section 9",
		option("recheck", "Yes. It ignores outdated source metadata. The controller checks each write against the topic's desired "+
			"state, for ACLs only with acl-sync=included. Brokers check a group offset before it is committed."),
		option("none", "No. Config, ACL and offset writes are ordinary admin requests and can land after a pause or stop."),
		option("versioned", "As recheck, and each write carries the version of the source's state. The controller and the group "+
			"coordinators store it, and refuse an older one. The controller stores it even if nothing else changes. An expired "+
			"offset's tombstone keeps it. The controller also refuses a write of a fenced broker, or one that its broker's heartbeats "+
			"have abandoned after 20 s. An offset sync stops waiting for a broker once a connection to it has failed."))
}

// RechecksSync reports whether a metadata sync discards outdated source metadata and writes that a pause or stop has
// overtaken (D63).
func (c *Config) RechecksSync() bool { return c.syncOption() != SyncUnchecked }

// VersionsSync reports whether the destination stores the version of the source's state that it has applied (D63).
func (c *Config) VersionsSync() bool { return c.syncOption() == SyncVersioned }

func (c *Config) syncOption() SyncRecheck { return c.SyncRecheck }

// CancelledStart is D71: what happens to local transactions when a start is refused or stopped before it has changed the log?
type CancelledStart uint8

// The options of D71.
const (
	CancelAbortsTransactions CancelledStart = iota // abort-transactions
	CancelKeepsTransactions                        // keep-transactions
)

func (CancelledStart) decision() Decision {
	return decide("D71", "cancelled-start", "What happens to local transactions if a start ends before it has changed the log?",
		"docs/protocol.md, section 7",
		option("abort-transactions", "Their markers are dropped from the start request on, and the stop treats them as mirrored."),
		option("keep-transactions", "Their markers are retried or written, and the stop leaves them open."))
}

// KeepsLocalTransactions reports whether local transactions survive a start that has not changed the log (D71).
func (c *Config) KeepsLocalTransactions() bool { return c.CancelledStart == CancelKeepsTransactions }

// SourceEpoch is D72: may a mirror fetch from a source leader that is older than one it has already seen?
type SourceEpoch uint8

// The options of D72.
const (
	SourceEpochPerFetcher SourceEpoch = iota // per-fetcher
	SourceEpochStored                        // stored
)

func (SourceEpoch) decision() Decision {
	return decide("D72", "source-epoch", "How long does a mirror remember the source's highest leader epoch?",
		"docs/protocol.md, section 6",
		option("per-fetcher", "Until its fetcher restarts. Stale metadata can then lead it to a deposed leader."),
		option("stored", "Until the mirror is deleted. "+
			"It stores that epoch with its state before it mirrors under it, and ignores older leaders. The LME lookup reports it too."))
}

// StoresSourceEpoch reports whether a mirror keeps the source's highest leader epoch in __mirror_state (D72).
func (c *Config) StoresSourceEpoch() bool { return c.SourceEpoch == SourceEpochStored }
