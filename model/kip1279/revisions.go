package kip1279

// Revision is one version of the protocol's rules. The order, the waits and the stored state are in package leader.
//
// The texts of the KIP leave most choices open. In the literals below, "KIP" marks a choice that the text makes, "Prototype" one taken
// from the prototype's code, and "Ours" our reading. `mirrorsim protocols --explain NAME` gives the basis of every choice of a revision,
// including the many that are outside this package.
type Revision struct {
	MirrorName MirrorName
	Requests   RequestRules
	Machine    Machine
	Stop       StopRules
	// Truncate returns the offset to which the leader truncates in PREPARING, given the LME that the source has recorded.
	Truncate func(Log, LME) int64
	// OnlyAtDivergence says that the leader skips Truncate if its log has a batch and either cluster has an LME. It then truncates only
	// where a fetch reports a divergence, which is safe only if no two clusters write in one leader epoch (BumpToOwnRange).
	OnlyAtDivergence bool
	Fetch            FetchRules
	Reset            ResetScope
	Fixes            Fixes
}

// AddRemove is our reading of the early text of KIP-1279, with AddTopicsToMirror and RemoveTopicsFromMirror.
func AddRemove() Revision {
	return Revision{
		MirrorName: MirrorName{InConfig: true, StoppedSuffix: ".removed"}, // KIP
		Requests:   RequestRules{CanStop: StopIfMirroring},                // KIP
		Machine:    Machine{StopsFailed: true},                            // Ours
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, BumpEpoch, TruncateToLSO, RecordLME, ResetProducers}, // KIP
			LMEEpoch:    LastBatchEpoch,                                                               // Ours
			LMEValue:    EpochOnly,                                                                    // KIP
			ReplacesLME: ReplaceAlways,                                                                // Ours
			Bump:        BumpAboveLog,                                                                 // KIP
		},
		Truncate: TruncateAfterEpoch, // KIP
		Fetch: FetchRules{
			Answer:       AnswerLikeKafka,    // Ours, as in Kafka
			Diverged:     ReportedDivergence, // KIP
			Discards:     DiscardNever,       // Ours
			OnDivergence: KeepMirroring,      // KIP
			OnDiscard:    KeepMirroring,      // Ours
		},
		Reset: ExpireProducers, // KIP
	}
}

// StartStop is our reading of the later text of KIP-1279, with StartMirrorTopics and StopMirrorTopics. The part of that text that we
// have seen covers only stop, pause and resume. For the LME it says "the current leader epoch"; we take the last one in the epoch cache.
func StartStop() Revision {
	return Revision{
		MirrorName: MirrorName{InConfig: true, StoppedSuffix: ".stopped"},     // KIP
		Requests:   RequestRules{CanStop: StopInAnyState, CreatesTopic: true}, // Ours
		Machine:    Machine{StopsFailed: true},                                // Ours
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, RecordLME, BumpEpoch, AbortTransactions, ResetProducers}, // KIP
			LMEEpoch:    LatestCachedEpoch,                                                                // Prototype
			LMEValue:    EpochOnly,                                                                        // KIP
			ReplacesLME: ReplaceAlways,                                                                    // Ours
			Bump:        BumpAboveLog,                                                                     // KIP
		},
		Truncate: TruncateAfterEpoch, // Ours: carried over from the early text
		Fetch: FetchRules{
			Answer:       AnswerLikeKafka,    // Ours, as in Kafka
			Diverged:     ReportedDivergence, // Ours: carried over
			Discards:     DiscardNever,       // Ours
			OnDivergence: KeepMirroring,      // Ours: carried over
			OnDiscard:    KeepMirroring,      // Ours
		},
		Reset: ExpireProducers, // KIP
	}
}

// Aligned is the KIP-1279 prototype, as in its development fork. Every unmarked choice is from its code.
func Aligned() Revision {
	return Revision{
		MirrorName: MirrorName{StoppedSuffix: ".stopped"},
		Requests:   RequestRules{CanStop: StopIfMirroringOrPaused, CreatesTopic: true, ChecksWholeRequest: true},
		Machine:    Machine{StopWaits: true},
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, RecordLME, BumpEpoch, AbortTransactions, ResetProducers}, // KIP
			LMEEpoch:    LatestCachedEpoch,
			LMEValue:    EpochAndLogEnd,
			ReplacesLME: ReplaceAlways,
			Bump:        BumpIfNotAbove,
		},
		Truncate: TruncateToOffsetOrWipe,
		Fetch: FetchRules{
			Answer:       AnswerLikeKafka,
			Diverged:     ReportedDivergence,
			Discards:     DiscardNever,
			OnDivergence: RecoverOrFail,
			OnDiscard:    KeepMirroring,
			FencesEpochs: true,
		},
		Reset: ExpireProducers, // KIP
	}
}

// Hardened is mirrorsim's own proposal, not KIP-1279. docs/proposal.md gives the reason for each difference from Aligned.
// These rules alone are not safe: most of the proposal is in package leader and in the rest of the cluster.
func Hardened() Revision {
	return Revision{
		MirrorName: MirrorName{InConfig: true, StoppedSuffix: ".stopped"},
		Requests:   RequestRules{CanStop: StopInAnyState, CreatesTopic: true},
		Machine:    Machine{StopsUnknown: true, StopsFailed: true},
		Stop: StopRules{
			Steps:           [5]Step{RemoveFetchers, RecordLME, BumpEpoch, AbortTransactions, ResetProducers},
			LMEEpoch:        LastBatchEpoch,
			LMEValue:        EpochAndMirroredEnd,
			RecordsEmptyLog: true,
			ReplacesLME:     ReplaceIfOffsetDiffers,
			Bump:            BumpToOwnRange,
		},
		Truncate:         TruncateToEpochAndOffset,
		OnlyAtDivergence: true,
		Fetch: FetchRules{
			Answer:       AnswerWithLatestEpoch,
			Diverged:     ReportedOrHiddenDivergence,
			Discards:     DiscardBelowSourceStart,
			OnDivergence: RecoverOrKeepMirroring,
			OnDiscard:    RecoverOrKeepMirroring,
			FencesEpochs: true,

			BumpsOnlyForBatches: true,
		},
		Reset: ExpireProducersAndAbort,
		Fixes: Fixes{
			LooksUpOwnLME:          true,
			KeepsUnmirroredRecords: true,
			ComparesLogs:           true,
			RefillsGaps:            true,
			StoresSourceEpoch:      true,
			LowersOffsets:          true,
			CommitsBeforeLME:       true,
		},
	}
}
