package protocol

// GroupListing is D84: whether one source broker that does not answer stops the offset sync of every group.
type GroupListing uint8

// The options of D84.
const (
	GroupListingPerBroker  GroupListing = iota // per-broker
	GroupListingAllBrokers                     // all-brokers
)

func (GroupListing) decision() Decision {
	return decide("D84", "group-listing", "Which groups does an offset sync copy if an unfenced source broker does not answer?",
		"docs/protocol.md, section 9",
		option("per-broker", "Every group that another broker coordinates."),
		option("all-brokers", "None. The listing of the groups fails unless every unfenced broker answers."))
}

// ListingNeedsAllBrokers reports whether an offset sync goes on only once every unfenced source broker has listed its groups (D84).
func (c *Config) ListingNeedsAllBrokers() bool { return c.GroupListing == GroupListingAllBrokers }
