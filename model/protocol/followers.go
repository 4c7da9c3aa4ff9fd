package protocol

// FollowerRestart is D55: when a follower of a mirrored topic discards its log and starts at the leader's log start offset.
type FollowerRestart uint8

// The options of D55.
const (
	RestartBelowStart FollowerRestart = iota // its log ends below the leader's log start offset, as in Kafka
	RestartNoOverlap                         // also whenever the two logs have no offset in common
)

func (FollowerRestart) decision() Decision {
	return decide("D55", "follower-restart", "when a follower of a mirrored topic discards its log",
		"Kafka's AbstractFetcherThread.fetchOffsetAndTruncate",
		option("below-start", "when it ends below the leader's log start offset"),
		option("no-overlap", "whenever it has no offset in common with the leader's log: not in the KIP"))
}

// RestartsWithoutOverlap is D55 (follower-restart; section 4 of the design): true for no-overlap.
func (c *Config) RestartsWithoutOverlap() bool { return c.FollowerRestart == RestartNoOverlap }

// RecreatedTopic is D56: whether replication tells apart two topics with one id. Only a mirror creates a deleted topic id again.
type RecreatedTopic uint8

// The options of D56.
const (
	RecreatedUnchecked RecreatedTopic = iota // the topic id alone identifies the topic, as in Kafka
	RecreatedFenced                          // a fetch also carries the metadata offset at which the topic was created
)

func (RecreatedTopic) decision() Decision {
	return decide("D56", "recreated-topic", "a follower fetches for a deleted topic whose id a mirror has created again",
		"Kafka's Fetch request, which identifies a topic by its id",
		option("unchecked", "the leader serves the fetch"),
		option("fenced", "the leader refuses a fetch for another incarnation of the topic: not in the KIP"))
}

// FencesRecreatedTopic is D56 (recreated-topic; section 4 of the design): true for fenced.
func (c *Config) FencesRecreatedTopic() bool { return c.RecreatedTopic == RecreatedFenced }
