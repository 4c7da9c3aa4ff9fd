package protocol

// SourceLeader is D83: whether a mirror leaves a source leader that has been replaced, but still answers its fetches.
type SourceLeader uint8

// The options of D83.
const (
	SourceLeaderCached SourceLeader = iota // cached
	SourceLeaderSynced                     // synced
)

func (SourceLeader) decision() Decision {
	return decide("D83", "source-leader", "When does a running fetcher move to the source's new leader?",
		"docs/protocol.md, section 10",
		option("cached", "Only when a fetch fails. A deposed leader that still answers keeps it."),
		option("synced", "When a fetch fails, or a metadata sync finds another leader in a newer epoch. It then ignores older epochs."))
}

// SyncsSourceLeader reports whether the metadata sync moves a fetcher to the source's new leader (D83).
func (c *Config) SyncsSourceLeader() bool { return c.SourceLeader == SourceLeaderSynced }
