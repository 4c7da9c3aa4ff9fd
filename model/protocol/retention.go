package protocol

// MirrorRetention is D79: does a read-only mirror apply retention.ms itself?
type MirrorRetention uint8

// The options of D79.
const (
	MirrorFollowsRetention MirrorRetention = iota // source
	MirrorRunsRetention                           // own
)

func (MirrorRetention) decision() Decision {
	return decide("D79", "mirror-retention", "Does a read-only mirror apply retention.ms itself?",
		"docs/protocol.md, section 10",
		option("source", "No. It only follows the source's log start offset."),
		option("own", "Yes, by its own cluster's config, and it follows the source's log start offset too."))
}

// RetainsOnMirror reports whether the periodic check of retention.ms deletes records from a read-only mirror (D79).
func (c *Config) RetainsOnMirror() bool { return c.MirrorRetention == MirrorRunsRetention }
