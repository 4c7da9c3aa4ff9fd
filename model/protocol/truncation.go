package protocol

// AppendWait is D67: whether a leader that has truncated its own log waits for the ISR before it appends.
type AppendWait uint8

// The options of D67.
const (
	AppendAtOnce   AppendWait = iota // only the transition to MIRRORING waits (D12)
	AppendAfterISR                   // mirrored batches, the stop and downstream mirrors wait too
)

func (AppendWait) decision() Decision {
	return decide("D67", "append-wait", "Does a leader that has truncated its own log wait for the ISR before it appends?",
		"docs/protocol.md, section 6",
		option("none", "No. A stop, or mirroring after a divergence, appends at once."),
		option("isr", "Yes, until every ISR member has followed the truncation. A downstream mirror is not told to truncate at or "+
			"above the high watermark until every replica in the ISR and the ELR has followed the leader's log."))
}

// AppendsAfterISR is D67 (append-wait; section 6 of the design): true for isr.
func (c *Config) AppendsAfterISR() bool { return c.AppendWait == AppendAfterISR }

// UnusedEpoch is D68: what happens to the epoch cache entry of a leader that has written nothing when mirroring continues.
type UnusedEpoch uint8

// The options of D68.
const (
	UnusedEpochKept      UnusedEpoch = iota // the next mirrored batch removes it, together with the entry of its own epoch
	UnusedEpochDropped                      // it is removed before the batch is appended
	UnusedEpochTruncated                    // it is removed when the fetcher starts
)

func (UnusedEpoch) decision() Decision {
	return decide("D68", "unused-epoch", "What happens to a leader epoch without records when a mirrored batch of a lower epoch follows?",
		"docs/protocol.md, section 5",
		option("keep", "Kafka's epoch cache removes it, and also forgets where the batch's epoch began."),
		option("drop", "The leader removes it from the cache first."),
		option("truncate", "A starting fetcher has removed it, by truncating at the log end. An emptied log loses its last epoch too."))
}

// DropsUnusedEpoch is D68 (unused-epoch; section 5 of the design): true for drop.
func (c *Config) DropsUnusedEpoch() bool { return c.OnUnusedEpoch() == UnusedEpochDropped }

// OnUnusedEpoch returns the option of D68.
func (c *Config) OnUnusedEpoch() UnusedEpoch { return c.UnusedEpoch }
