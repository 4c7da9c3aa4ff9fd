package protocol

// SourceError is D57: when does an unreachable source make the partition FAILED?
type SourceError uint8

// The options of D57.
const (
	SourceErrorTimeout SourceError = iota // after-timeout
	SourceErrorFirst                      // first-error
)

func (SourceError) decision() Decision {
	return decide("D57", "source-error", "When does an unreachable source make the partition FAILED?",
		"docs/protocol.md, section 3",
		option("after-timeout", "After source-timeout without any response. Stale source metadata is refreshed once first."),
		option("first-error", "At the first fetch that gets no response or shows stale source metadata."))
}

// FailsOnFirstError reports whether one failed fetch makes the partition FAILED (D57).
func (c *Config) FailsOnFirstError() bool { return c.SourceError == SourceErrorFirst }

// FailedStop is D59: when does an accepted stop apply to a FAILED partition?
type FailedStop uint8

// The options of D59.
const (
	FailedStopsAtOnce     FailedStop = iota // at-once
	FailedStopsAfterRetry                   // after-retry
)

func (FailedStop) decision() Decision {
	return decide("D59", "failed-stop", "When does an accepted stop apply to a FAILED partition?",
		"docs/protocol.md, section 3",
		option("at-once", "Immediately: FAILED goes to STOPPING."),
		option("after-retry", "After a retry or RecoverMirrorTopics has restored the previous state."))
}

// StopsFailed reports whether a FAILED partition goes straight to STOPPING once a stop is accepted (D59).
func (c *Config) StopsFailed() bool { return c.FailedStop == FailedStopsAtOnce }

// RetryLimit is D64: which failures count towards the retry limit and the backoff?
type RetryLimit uint8

// The options of D64.
const (
	RetriesSinceAlignment RetryLimit = iota // since-alignment
	RetriesConsecutive                      // consecutive
)

func (RetryLimit) decision() Decision {
	return decide("D64", "retry-limit", "Which failures count towards the retry limit and the backoff?",
		"docs/protocol.md, section 3",
		option("since-alignment", "Those since the last entry into PREPARING, so alignment is retried forever. The default limit is 3."),
		option("consecutive", "All consecutive failures, including those of alignment. The default limit is 20."))
}

// CountsAlignmentFailures reports whether a retry of PREPARING keeps the failure count (D64).
func (c *Config) CountsAlignmentFailures() bool { return c.RetryLimit == RetriesConsecutive }

// DeposedFetcher is D75: does a broker that has lost the leadership still act on its write of MIRRORING?
type DeposedFetcher uint8

// The options of D75.
const (
	DeposedFetcherNone    DeposedFetcher = iota // none
	DeposedFetcherStarted                       // started
)

func (DeposedFetcher) decision() Decision {
	return decide("D75", "deposed-fetcher", "Does a leader that is deposed while it stores MIRRORING start a fetcher?",
		"docs/protocol.md, section 11",
		option("none", "No. It ignores the coordinator's response."),
		option("started", "Yes. No stop removes that fetcher, and the first batch that it gets makes it store FAILED. Its retry "+
			"truncates the broker's replica to the source's log end."))
}

// StartsDeposedFetcher reports whether a deposed leader starts a fetcher once its write of MIRRORING succeeds (D75).
func (c *Config) StartsDeposedFetcher() bool { return c.DeposedFetcher == DeposedFetcherStarted }

// TieredCheck is D78: in which states does tiered storage fail a partition?
type TieredCheck uint8

// The options of D78.
const (
	TieredWhileMirroring TieredCheck = iota // while-mirroring
	TieredInAnyState                        // any-state
)

func (TieredCheck) decision() Decision {
	return decide("D78", "tiered-check", "In which states does tiered storage make the partition FAILED?",
		"docs/protocol.md, section 3",
		option("while-mirroring", "PREPARING and MIRRORING, on entry or when it is turned on. A promoted topic may use tiered storage."),
		option("any-state", "All, until the mirror is deleted. A promoted topic becomes read-only."))
}

// FailsTieredInAnyState reports whether tiered storage also fails a partition that copies nothing, such as a promoted one (D78).
func (c *Config) FailsTieredInAnyState() bool { return c.TieredCheck == TieredInAnyState }
