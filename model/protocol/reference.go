package protocol

import "mirrorsim/model/kip1279"

// Reference returns the rules that a run with these options executes. For add-remove, start-stop, aligned and hardened they are the
// literals of package kip1279. An option that none of those chooses gets a rule from variants.go, or is applied by the caller.
func (c *Config) Reference() kip1279.Revision {
	reset := kip1279.ExpireProducers
	if c.ResetAbortsTransactions() {
		reset = kip1279.ExpireProducersAndAbort
	}
	return kip1279.Revision{MirrorName: c.MirrorNameRules(), Requests: c.RequestRules(), Machine: c.Machine(), Stop: c.StopRules(),
		Truncate: c.truncation(), OnlyAtDivergence: c.TruncatesOnlyAtDivergence(), Fetch: c.FetchRules(), Reset: reset, Fixes: c.fixes()}
}

func (c *Config) fixes() kip1279.Fixes {
	_, comparesLogs := c.AlignmentWaits(false)
	lowersOffsets, _ := c.LowersOffsets()
	return kip1279.Fixes{
		LooksUpOwnLME:          c.LookupOver() == LookupOwnToo,
		KeepsUnmirroredRecords: c.MissingRowFails(true),
		ComparesLogs:           comparesLogs,
		RefillsGaps:            c.RefillsGaps(),
		StoresSourceEpoch:      c.StoresSourceEpoch(),
		LowersOffsets:          lowersOffsets,
		CommitsBeforeLME:       c.PositionAwaitsHW(),
	}
}

// MirrorNameRules returns Reference().MirrorName. The prototype, which renamed PREPARING, also replaced mirror.name by a metadata record.
func (c *Config) MirrorNameRules() kip1279.MirrorName {
	n := c.Names().rules()
	n.InConfig = !c.SaysLogAlignment()
	return n
}

// RequestRules returns Reference().Requests.
func (c *Config) RequestRules() kip1279.RequestRules {
	r := kip1279.RequestRules{CanStop: kip1279.StopInAnyState, CreatesTopic: c.OnMissingTopic() != StartRefuses,
		ChecksWholeRequest: c.OnRepeat() == RepeatInvalidState}
	switch c.stopOption() {
	case StopFromMirroring:
		r.CanStop = kip1279.StopIfMirroring
	case StopFromMirroringOrPaused:
		r.CanStop = kip1279.StopIfMirroringOrPaused
	}
	return r
}

func (c *Config) stopOption() StopFrom { return c.StopFrom }

// Machine returns Reference().Machine. Apache Kafka's transition table goes with the prototype's check of a stop request.
func (c *Config) Machine() kip1279.Machine {
	return kip1279.Machine{StopsUnknown: c.StopsUnknown(), StopsFailed: c.StopsFailed(), FailsWhenStopped: c.SyncsStopped(),
		StopWaits: c.stopOption() == StopFromMirroringOrPaused}
}

// FetchRules returns Reference().Fetch.
func (c *Config) FetchRules() kip1279.FetchRules {
	r := c.Floor().rules()
	r.BumpsOnlyForBatches = c.bumpOption() == BumpToOwnEra && c.Floor().KeepsAhead()
	r.Answer, r.Diverged, r.Discards = kip1279.AnswerLikeKafka, kip1279.ReportedDivergence, kip1279.DiscardNever
	r.OnDivergence, r.OnDiscard = kip1279.KeepMirroring, kip1279.KeepMirroring
	if c.AnswersNewestAbove() {
		r.Answer = kip1279.AnswerWithLatestEpoch
	}
	if c.DropsBelowSourceStart() {
		r.Discards = kip1279.DiscardBelowSourceStart
	}
	switch c.OnDivergence() {
	case DivergenceFails:
		r.OnDivergence = kip1279.RecoverOrFail
	case DivergenceRecovers, DivergenceRefills:
		r.Diverged = kip1279.ReportedOrHiddenDivergence
		r.OnDivergence = kip1279.RecoverOrKeepMirroring
		r.OnDiscard = kip1279.RecoverOrKeepMirroring
	}
	return r
}

// StopRules returns Reference().Stop.
func (c *Config) StopRules() kip1279.StopRules {
	keeps, longest := c.KeepsFirstPosition()
	byEpoch, byOffset := c.MarkerParts()
	// A repeated stop can derive the exact offset from its own log only if it can tell its markers by their epoch, and if the
	// first attempt recorded a committed offset.
	exact := byEpoch && byOffset && longest && c.bumpOption() == BumpToOwnEra && c.PositionAwaitsHW()
	r := kip1279.StopRules{LMEEpoch: c.lmeEpoch(exact), RecordsEmptyLog: keeps, Bump: bumps[c.bumpOption()]}
	for i := range r.Steps {
		if step, ok := c.StopStep(i); ok {
			r.Steps[i] = [...]kip1279.Step{StepFetchers: kip1279.RemoveFetchers, StepRecord: kip1279.RecordLME, StepBump: kip1279.BumpEpoch,
				StepTransactions: transactionSteps[c.OpenTransactionsAtStop()], StepReset: kip1279.ResetProducers}[step]
		}
	}
	switch {
	case exact:
		r.LMEValue = kip1279.EpochAndMirroredEnd
	case !byOffset:
		r.LMEValue = kip1279.EpochOnly
	case byEpoch:
		r.LMEValue = kip1279.EpochAndLogEnd
	default:
		r.LMEValue = logEndOnly
	}
	switch {
	case exact:
		r.ReplacesLME = kip1279.ReplaceIfOffsetDiffers
	case !keeps:
		r.ReplacesLME = kip1279.ReplaceAlways
	case longest && byOffset:
		r.ReplacesLME = replaceIfLonger
	default:
		r.ReplacesLME = replaceIfEmpty
	}
	return r
}

var transactionSteps = [...]kip1279.Step{TruncateToLSO: kip1279.TruncateToLSO, AbortOpen: kip1279.AbortTransactions, LeaveOpen: leaveOpen}

var bumps = [...]func(kip1279.Stop) (int32, bool){BumpPlusOne: bumpByOne, BumpAboveLog: kip1279.BumpAboveLog,
	BumpAbovePosition: bumpAboveLME, BumpIfNotAbove: kip1279.BumpIfNotAbove, BumpToOwnEra: kip1279.BumpToOwnRange}

func (c *Config) bumpOption() StopBump { return c.StopBump }

func (c *Config) lmeEpoch(exact bool) func(kip1279.Stop) int32 {
	switch c.EpochSource {
	case EpochFromMirrored:
		if exact {
			return epochAtMirroredEnd
		}
		return lastMirroredEpoch
	case EpochFromLog:
		return kip1279.LastBatchEpoch
	case EpochFromCache:
		return kip1279.LatestCachedEpoch
	}
	return currentLeaderEpoch
}

func (c *Config) truncation() func(kip1279.Log, kip1279.LME) int64 {
	switch byEpoch, byOffset := c.MarkerParts(); {
	case !byEpoch && !byOffset:
		return truncateNothing
	case !byEpoch:
		return truncateToOffset
	case byOffset && c.AboveKeepsAll():
		return kip1279.TruncateToEpochAndOffset
	case byOffset:
		return kip1279.TruncateToOffsetOrWipe
	case c.AboveKeepsAll():
		return kip1279.TruncateAfterEpoch
	}
	return truncateAfterEpochOrWipe
}
