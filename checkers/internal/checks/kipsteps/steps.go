package kipsteps

import "mirrorsim/model/event"

// step is one of the KIP's numbered steps, or the two that say the same in both texts.
type step uint8

const (
	validateStart step = iota
	validateStop
	validatePause
	validateResume
	resultPerTopic
	detectStart
	detectStop
	detectPause
	detectResume
	enterPreparing
	returnLME
	truncateToLME
	awaitReplicas
	enterMirroring
	fetchAsConsumer
	reportDivergence
	truncateDivergence
	keepBatchEpoch
	persistState
	stopInOrder
	removeFetchers
	recordLME
	bumpEpoch
	truncateToLSO
	abortTransactions
	resetProducers
	becomeWritable
	haltFetcher
	enterPaused
	haltSync
	resumeDirectly
	resumeFetcher
	stepCount int = iota
)

// description names a step in a violation. needs are the kinds of event without which a correct step would look wrong.
type description struct {
	number, name string
	needs        kindSet
}

var steps = [stepCount]description{
	validateStart:      {"Add 3", "validate the start", requestEvents},
	validateStop:       {"Remove 2 / Stop 3", "validate the stop", requestEvents},
	validatePause:      {"Pause 2", "validate the pause", requestEvents},
	validateResume:     {"Resume 2", "validate the resume", requestEvents},
	resultPerTopic:     {"Add 4", "return each topic's result", requestEvents},
	detectStart:        {"Add 5", "detect the start and read the state", leaderEvents},
	detectStop:         {"Remove 3 / Stop 4", "detect the stop", leaderEvents},
	detectPause:        {"Pause 3", "detect the pause", leaderEvents},
	detectResume:       {"Resume 3", "detect the resume", leaderEvents},
	enterPreparing:     {"Add 6", "go to PREPARING", leaderEvents},
	returnLME:          {"Add 7", "return the LME", prepareEvents.with(event.MirrorCreated, event.PositionStored, event.PositionCommitted)},
	truncateToLME:      {"Add 7", "truncate to the LME", prepareEvents},
	awaitReplicas:      {"Add 7", "wait for the replicas", prepareEvents.with(event.FetchAnswered)},
	enterMirroring:     {"Add 8", "go to MIRRORING", prepareEvents},
	fetchAsConsumer:    {"Add 8", "fetch as a consumer", fetchEvents},
	reportDivergence:   {"Add 8", "report a divergence", fetchEvents.with(event.StartMoved)},
	truncateDivergence: {"Add 8", "truncate a divergence", fetchEvents},
	keepBatchEpoch:     {"Add 9", "keep the batch's leader epoch", fetchEvents},
	persistState:       {"Add 10 / Pause 6", "persist the state", leaderEvents.with(event.StateStored)},
	stopInOrder:        {"Remove 4 / Stop 5", "run the steps in order", stopEvents},
	removeFetchers:     {"Remove 4.1 / Stop 5.1", "remove the fetcher", stopEvents.with(event.MirrorFetchStopped)},
	recordLME:          {"Remove 4.4 / Stop 5.2", "record the LME", lmeEvents},
	bumpEpoch:          {"Remove 4.2 / Stop 5.3", "bump the leader epoch", stopEvents},
	truncateToLSO:      {"Remove 4.3", "truncate to the last stable offset", stopEvents.with(event.Truncated)},
	abortTransactions:  {"Stop 5.4", "abort the open transactions", stopEvents},
	resetProducers:     {"Remove 4.5 / Stop 5.5", "reset the producers", stopEvents},
	becomeWritable:     {"Remove 5 / Stop 6", "go to STOPPED and accept writes", stopEvents},
	haltFetcher:        {"Pause 4", "remove the fetcher", leaderEvents.with(event.MirrorFetchStopped)},
	enterPaused:        {"Pause 5", "go to PAUSED", leaderEvents},
	haltSync:           {"Pause 5", "halt the metadata sync", kinds(event.IntentChanged)},
	resumeDirectly:     {"Resume 4", "go straight to MIRRORING", leaderEvents},
	resumeFetcher:      {"Resume 5", "fetch from the log end", fetchEvents},
}

var (
	requestEvents = kinds(event.TopicCreated, event.BrokerChanged, event.ControllerElected, event.IntentChanged, event.IntentSeen,
		event.StateStored, event.StateCommitted)
	leaderEvents = kinds(event.IntentChanged, event.IntentSeen, event.StateReadReturned, event.StateWriteCalled, event.StateWriteReturned,
		event.StateEntered)
	logEvents     = leaderEvents.with(event.PartitionChanged, event.BecameLeader, event.Appended, event.EpochAdded, event.HighWatermark)
	prepareEvents = logEvents.with(event.LookupReturned, event.Truncated, event.Aligned)
	fetchEvents   = logEvents.with(event.Truncated, event.MirrorFetchStarted, event.FetchAnswered, event.MirrorFetched)
	stopEvents    = logEvents.with(event.StopStepDone)
	lmeEvents     = stopEvents.with(event.PositionWriteCalled, event.PositionStored, event.PositionWriteReturned)
)

// kindSet is a set of kinds of event.
type kindSet [(event.Kinds + 63) / 64]uint64

func kinds(list ...event.Kind) kindSet { return kindSet{}.with(list...) }

func (s kindSet) with(list ...event.Kind) kindSet {
	for _, k := range list {
		s[k/64] |= 1 << (k % 64)
	}
	return s
}

func (s kindSet) covers(other kindSet) bool {
	for i := range s {
		if other[i]&^s[i] != 0 {
			return false
		}
	}
	return true
}
