package protocol

// FollowerRestart is D55: when a follower discards its log and starts at the leader's log start offset.
type FollowerRestart uint8

// The options of D55.
const (
	RestartBelowStart FollowerRestart = iota // its log ends below the leader's log start offset, as in Kafka
	RestartNoOverlap                         // in a mirrored topic, also whenever the two logs have no offset in common
	RestartAnyTopic                          // in other topics too, if the follower is outside the ISR
)

func (FollowerRestart) decision() Decision {
	return decide("D55", "follower-restart", "When does a follower discard its log?",
		"Kafka's AbstractFetcherThread.fetchOffsetAndTruncate; docs/protocol.md, section 4",
		option("below-start", "When it ends below the leader's log start offset, as in Kafka."),
		option("no-overlap", "In a mirrored topic, whenever it has no offset in common with the leader's log. If it could lose "+
			"committed offsets after a divergence or an error, it leaves the ISR and the ELR first."),
		option("any-topic", "Whenever it has no offset in common with the leader's log, if the topic is mirrored or the follower is "+
			"outside the ISR. The leader asks for that before such a follower can join the ISR. If the follower could lose "+
			"committed offsets, it leaves the ISR and the ELR first."))
}

// RestartsWithoutOverlap reports whether a follower of a mirrored topic discards a log that shares no offset with its leader's (D55).
func (c *Config) RestartsWithoutOverlap() bool { return c.restartOption() != RestartBelowStart }

// RestartsInAnyTopic reports whether the leader of any topic has such a log discarded before its follower can join the ISR (D55).
func (c *Config) RestartsInAnyTopic() bool { return c.restartOption() == RestartAnyTopic }

// FollowersWithdraw reports whether an option can make a follower wait until it has left the ISR before it truncates. Its leader must then
// remove it even if its last counted fetch was at the log end, which Kafka does not do.
func (c *Config) FollowersWithdraw() bool {
	return c.RestartsWithoutOverlap() || c.AbsentReplicas() == AbsentRealigns || c.OnDivergence() == DivergenceRecovers
}

func (c *Config) restartOption() FollowerRestart { return c.FollowerRestart }

// RecreatedTopic is D56: whether replication tells apart two topics with one id. Only a mirror creates a deleted topic id again.
type RecreatedTopic uint8

// The options of D56.
const (
	RecreatedUnchecked RecreatedTopic = iota // the topic id alone identifies the topic, as in Kafka
	RecreatedFenced                          // a fetch also carries the metadata offset at which the topic was created
)

func (RecreatedTopic) decision() Decision {
	return decide("D56", "recreated-topic",
		"Do brokers notice that a topic was deleted and mirrored again under the same topic id?",
		"docs/protocol.md, section 4",
		option("unchecked", "No. As in Kafka, the id alone identifies the topic, so a broker that missed the deletion keeps the old "+
			"log."),
		option("fenced", "Yes, by the metadata offset of its creation. Logs, fetches and synchronized offsets of the earlier topic are "+
			"rejected."))
}

// FencesRecreatedTopic is D56 (recreated-topic; section 4 of the design): true for fenced.
func (c *Config) FencesRecreatedTopic() bool { return c.RecreatedTopic == RecreatedFenced }

// DeletionAck is D70: when the leader answers DeleteRecords.
type DeletionAck uint8

// The options of D70.
const (
	DeletionAckLeader   DeletionAck = iota // leader
	DeletionAckReplicas                    // live-replicas
)

func (DeletionAck) decision() Decision {
	return decide("D70", "deletion-ack", "When does the leader answer DeleteRecords?",
		"Kafka's DelayedDeleteRecords; docs/protocol.md, section 4",
		option("leader", "At once. The next step then races with the followers, as if the operator had not waited for the response."),
		option("live-replicas", "When every live replica has moved its log start offset, as in Kafka."))
}

// DeletionAwaitsReplicas reports whether DeleteRecords waits for the low watermark (D70).
func (c *Config) DeletionAwaitsReplicas() bool { return c.DeletionAck == DeletionAckReplicas }

// ELRUpkeep is D74: how the controller maintains the eligible leader replicas (KIP-966) across operator requests.
type ELRUpkeep uint8

// The options of D74.
const (
	ELRAsKafka ELRUpkeep = iota // kafka
	ELRSafe                     // safe
)

func (ELRUpkeep) decision() Decision {
	return decide("D74", "elr-upkeep", "What do reassignments and config changes do to the eligible leader replicas?",
		"docs/protocol.md, section 4",
		option("kafka", "A removed replica stays eligible. A change of min.insync.replicas clears them, with the last known leader."),
		option("safe", "A replica is no longer eligible once it has left the replica list. A change of min.insync.replicas leaves "+
			"partitions with an empty ISR alone, and an election that meets the minimum empties the ELR."))
}

// KeepsELRSafe reports whether the eligible leader replicas follow reassignments, outlast config changes while the ISR is empty, and are
// cleared by an election that meets min.insync.replicas (D74).
func (c *Config) KeepsELRSafe() bool { return c.ELRUpkeep == ELRSafe }
