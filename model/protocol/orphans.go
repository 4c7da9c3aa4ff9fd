package protocol

// OrphanedTransaction is D81: what happens to a transaction that a reset marker has left open without its producer's entry.
type OrphanedTransaction uint8

// The options of D81.
const (
	OrphanAborted    OrphanedTransaction = iota // abort
	OrphanBlocksStop                            // block-stop
)

func (OrphanedTransaction) decision() Decision {
	return decide("D81", "orphaned-transaction", "With reset-scope=producers, what ends a transaction that is open below a reset marker?",
		"docs/protocol.md, section 7",
		option("abort", "The next stop aborts it."),
		option("block-stop", "Only a restart, after which its records count as committed. Until then a stop stays in STOPPING, or leaves it "+
			"open if a later producer has the same id."))
}

// TransactionsNeedEntries reports whether an open transaction can be aborted, and survives a restart, only with its producer's entry (D81).
func (c *Config) TransactionsNeedEntries() bool { return c.OrphanedTransaction == OrphanBlocksStop }
