package protocol

// AlignmentWait is D12: whom PREPARING waits for after the leader has truncated its log.
type AlignmentWait uint8

// The options of D12.
const (
	AlignmentNone     AlignmentWait = iota // nobody
	AlignmentISR                           // the in-sync replicas
	AlignmentISROrAll                      // the in-sync replicas; every replica with unclean support
	AlignmentSource                        // the source's consent, then as isr-or-all
)

func (AlignmentWait) decision() Decision {
	return decide("D12", "alignment-wait", "Whom does alignment wait for before MIRRORING?",
		"add-remove text, Add 7 and 8; docs/protocol.md, section 6",
		option("none", "Nobody."),
		option("isr", "The ISR."),
		option("isr-or-all", "The ISR, or all replicas with mirror.unclean.leader.election.enable."),
		option("source-then-isr-or-all", "First the source, which must answer a fetch from the log end without divergence. Then as "+
			"isr-or-all. A stop before that answer records no LME. A new leader in ULE_RECOVERY also asks the source."))
}

// Wait says for which replicas alignment waits.
type Wait uint8

// What AlignmentWaits answers.
const (
	WaitNone Wait = iota // for nobody
	WaitISR              // for every in-sync replica
	WaitAll              // for every replica, alive or not
)

// AlignmentWaits is D12 (alignment-wait; seed 000, Add, 7 and 8; section 6 of the design): whom alignment waits for.
// uncleanSupport is the topic's mirror.unclean.leader.election.enable. isr-or-all waits for all with it and for the
// in-sync replicas without it; none and isr do not look at it. source-then-isr-or-all is not in the design: what differs
// inside the last common epoch is found before MIRRORING, so source is true, and a stop before that records nothing. In ULE_RECOVERY
// too a leader that has not seen the divergence itself asks, lest MIRRORING is stored over what was cut from another one's log.
func (c *Config) AlignmentWaits(uncleanSupport bool) (wait Wait, source bool) {
	source = c.AlignmentWait == AlignmentSource
	switch {
	case c.AlignmentWait == AlignmentNone:
		return WaitNone, source
	case c.AlignmentWait >= AlignmentISROrAll && uncleanSupport:
		return WaitAll, source
	}
	return WaitISR, source
}

// Followed is D30: when a replica counts as having followed a truncation of its leader.
type Followed uint8

// The options of D30.
const (
	FollowedLeo         Followed = iota // its last known LEO is not ahead of the leader's
	FollowedLeoAndEpoch                 // and its last fetched epoch is one that the leader has there
	FollowedLeoFresh                    // not ahead, in a fetch that was sent after the cut
)

func (Followed) decision() Decision {
	return decide("D30", "followed-means", "When has a follower completed a truncation?",
		"add-remove text, Add 7 and 8; docs/protocol.md, section 6",
		option("leo", "When its last known log end offset is not above the leader's."),
		option("leo-and-epoch", "As leo, and its last fetched epoch matches the leader's log."),
		option("leo-fresh", "As leo, in a fetch sent after the truncation."))
}

// FollowedMeans is D30 (followed-means; seed 000, Add, 7 and 8; sections 6 and 7 of the design): when a replica counts
// as having followed a truncation of its leader, in alignment and in a stop that truncates.
func (c *Config) FollowedMeans() Followed { return c.Followed }

// AbsentReplica is D41: a replica that was outside the ISR while alignment truncated the leader.
type AbsentReplica uint8

// The options of D41.
const (
	AbsentFetchesOnly AbsentReplica = iota // it aligns by ordinary replication when it is back
	AbsentWaitAll                          // alignment waits for every replica
	AbsentRealigns                         // its leader compares its newest batches before it sends data
)

func (AbsentReplica) decision() Decision {
	return decide("D41", "absent-replica", "How is a replica aligned that was outside the ISR during alignment?",
		"docs/protocol.md, section 6",
		option("fetch-only", "By ordinary replication when it returns."),
		option("wait-all", "Alignment waits for every replica."),
		option("realign", "Its fetches identify its newest batches by content, and it drops those that the leader lacks. "+
			"It restarts at the leader's log start offset if there is nothing to compare, or if it starts above a mirror's log. "+
			"It leaves the ISR and the ELR before it drops anything. If it was reassigned away and back, it starts empty."))
}

// AbsentReplicas is D41 (absent-replica; section 6 of the design): what is done about replicas that were outside the ISR
// while alignment truncated the leader: nothing but ordinary replication, waiting for them, or comparing their batches when they are
// back.
func (c *Config) AbsentReplicas() AbsentReplica { return c.AbsentReplica }

// LeaderCut is D52: what a leader knows of its followers after it truncated its own log.
type LeaderCut uint8

// The options of D52.
const (
	CutForgets LeaderCut = iota // nothing, until a fetch that was sent after the cut; truncated writes fail
	CutKeeps                    // what it knew before
)

func (LeaderCut) decision() Decision {
	return decide("D52", "leader-cut",
		"Does a leader keep its followers' log end offsets after it truncates its own log?",
		"docs/protocol.md, section 4",
		option("forget", "No. Each is unknown until a fetch that was sent after the truncation, which a count in Fetch shows. The "+
			"leader also fails the waiting writes that it has truncated, and computes its last stable offset again."),
		option("keep", "Yes, even though they may refer to truncated records."))
}

// ForgetsFollowers is D52 (leader-cut; section 4 of the design): true when a leader that truncated its own log knows no
// LEO of a follower until a fetch that was sent after the cut (forget), false when it goes on with what it knew (keep).
func (c *Config) ForgetsFollowers() bool { return c.LeaderCut == CutForgets }

// AlignmentMinISR is D58: does alignment wait for min.insync.replicas?
type AlignmentMinISR uint8

// The options of D58.
const (
	MinISRIgnored AlignmentMinISR = iota // ignore
	MinISRAwaited                        // wait
)

func (AlignmentMinISR) decision() Decision {
	return decide("D58", "alignment-min-isr", "Does alignment wait for min.insync.replicas?",
		"docs/protocol.md, section 6",
		option("ignore", "No. It completes with an ISR of any size."),
		option("wait", "Yes. The partition stays in PREPARING while the ISR is too small."))
}

// AlignmentNeedsMinISR reports whether alignment waits until the ISR has min.insync.replicas members (D58).
func (c *Config) AlignmentNeedsMinISR() bool { return c.AlignmentMinISR == MinISRAwaited }
