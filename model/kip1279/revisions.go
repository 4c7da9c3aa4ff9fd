package kip1279

// Revision is one version of the protocol.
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
}

// AddRemove is the early text of KIP-1279, with AddTopicsToMirror and RemoveTopicsFromMirror.
func AddRemove() Revision {
	return Revision{
		MirrorName: MirrorName{InConfig: true, StoppedSuffix: ".removed"},
		Requests:   RequestRules{CanStop: StopIfMirroring},
		Machine:    Machine{StopsFailed: true},
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, BumpEpoch, TruncateToLSO, RecordLME, ResetProducers},
			LMEEpoch:    LastBatchEpoch,
			LMEValue:    EpochOnly,
			ReplacesLME: ReplaceAlways,
			Bump:        BumpAboveLog,
		},
		Truncate: TruncateAfterEpoch,
		Fetch: FetchRules{
			Answer:       AnswerLikeKafka,
			Diverged:     ReportedDivergence,
			Discards:     DiscardNever,
			OnDivergence: KeepMirroring,
			OnDiscard:    KeepMirroring,
		},
		Reset: ExpireProducers,
	}
}

// StartStop is the later text of KIP-1279, with StartMirrorTopics and StopMirrorTopics.
func StartStop() Revision {
	return Revision{
		MirrorName: MirrorName{InConfig: true, StoppedSuffix: ".stopped"},
		Requests:   RequestRules{CanStop: StopInAnyState, CreatesTopic: true},
		Machine:    Machine{StopsFailed: true},
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, RecordLME, BumpEpoch, AbortTransactions, ResetProducers},
			LMEEpoch:    LatestCachedEpoch,
			LMEValue:    EpochOnly,
			ReplacesLME: ReplaceAlways,
			Bump:        BumpAboveLog,
		},
		Truncate: TruncateAfterEpoch,
		Fetch: FetchRules{
			Answer:       AnswerLikeKafka,
			Diverged:     ReportedDivergence,
			Discards:     DiscardNever,
			OnDivergence: KeepMirroring,
			OnDiscard:    KeepMirroring,
		},
		Reset: ExpireProducers,
	}
}

// Aligned is the KIP-1279 prototype, as in its development fork.
func Aligned() Revision {
	return Revision{
		MirrorName: MirrorName{StoppedSuffix: ".stopped"},
		Requests:   RequestRules{CanStop: StopIfMirroringOrPaused, CreatesTopic: true, ChecksWholeRequest: true},
		Machine:    Machine{StopWaits: true},
		Stop: StopRules{
			Steps:       [5]Step{RemoveFetchers, RecordLME, BumpEpoch, AbortTransactions, ResetProducers},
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
		Reset: ExpireProducers,
	}
}

// Hardened is mirrorsim's own proposal, not KIP-1279. docs/proposal.md gives the reason for each difference from Aligned.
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
		},
		Reset: ExpireProducersAndAbort,
	}
}
