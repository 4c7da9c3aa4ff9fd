package protocol

// MirrorRetention is D79: does a read-only mirror apply retention.ms itself?
type MirrorRetention uint8

// The options of D79.
const (
	MirrorFollowsRetention MirrorRetention = iota // source
	MirrorRunsRetention                           // own
	MirrorKeepsNewestBatch                        // keep-newest
)

func (MirrorRetention) decision() Decision {
	return decide("D79", "mirror-retention", "Does a read-only mirror apply retention.ms itself?",
		"docs/protocol.md, section 10",
		option("source", "No. It only follows the source's log start offset."),
		option("own", "Yes, by its own cluster's config, and it follows the source's log start offset too."),
		option("keep-newest", "As own, but the newest batch stays until the source has deleted it or a newer one is copied. Its leader "+
			"epoch lets the next fetch find a divergence, so the log need not be copied again."))
}

// RetainsOnMirror reports whether the periodic check of retention.ms deletes records from a read-only mirror, and whether it spares the
// newest batch (D79).
func (c *Config) RetainsOnMirror() (retains, keepsNewest bool) {
	return c.MirrorRetention != MirrorFollowsRetention, c.MirrorRetention == MirrorKeepsNewestBatch
}
