package kip1279

// Step is one step of STOPPING, the failover.
type Step string

// The steps. A safe leader finishes each before it starts the next. The prototype does not: it sends the LME without waiting for the
// reply, and ignores a failed ABORT marker. No progress is stored but the LME, so a new leader repeats them all.
const (
	RemoveFetchers    Step = "remove-fetchers"    // so that the log stops growing
	RecordLME         Step = "record-lme"         // for a later failback to truncate to; see StopRules.LME
	BumpEpoch         Step = "bump-epoch"         // so that local records get a higher epoch than mirrored ones
	TruncateToLSO     Step = "truncate-to-lso"    // removes the open transactions, and every record after the first of them
	AbortTransactions Step = "abort-transactions" // their markers will never arrive from the source; see Markers
	ResetProducers    Step = "reset-producers"    // local producers may get the same ids as mirrored ones; see Markers
)

// Stop is the state of a partition's leader when a step starts.
type Stop struct {
	Log Log `json:"log"`
	// Batches is the end of the log, oldest first. The last data batch and every control batch after it are enough. It is empty only if
	// the log has no batch.
	Batches     []Batch `json:"batches"`
	LeaderEpoch int32   `json:"leaderEpoch"`
	// RequestedEpoch is the highest epoch that this leader has asked for in a bump, which may still be in flight, or 0.
	RequestedEpoch int32 `json:"requestedEpoch"`
	// Cluster is the cluster's configured number minus one, from 0 to 15. Only Hardened reads it.
	Cluster uint8 `json:"cluster"`
	// Stored is the LME that this same stop has already recorded, perhaps under another leader, or nil. The LME of an earlier stop must
	// not be passed. To tell them apart, the caller stores a run number with the LME, as leader.Record.Run does.
	Stored *LME `json:"storedLme"`
	// Repeated says that the stored state was already STOPPING, and that only RemoveFetchers has run since.
	Repeated bool `json:"repeated"`
}

// StopRules decides the steps of a stop.
type StopRules struct {
	Steps           [5]Step
	LMEEpoch        func(Stop) int32
	LMEValue        func(s Stop, epoch int32) LME
	RecordsEmptyLog bool // as NoLME, so that a repeated stop does not take its own markers for mirrored batches
	// ReplacesLME is a flag on the write of the LME, which is sent either way. If it is false, the coordinator keeps an LME that it
	// already has from the same stop, and returns that one.
	ReplacesLME func(Stop) bool
	// Bump returns the minimum leader epoch to request. The controller sets the epoch to max(current, minimum).
	// If needed is false, no request is sent and minimum is the current epoch.
	Bump func(Stop) (minimum int32, needed bool)
}

// Markers returns the control batches that a step appends at logEnd, with acks=all. leaderEpoch is the epoch after the bump, and
// open is ProducerState.Open.
func Markers(step Step, logEnd int64, leaderEpoch int32, open []OpenTransaction) []Batch {
	var markers []Batch
	switch step {
	case AbortTransactions:
		for _, t := range open { // no coordinator is involved, so neither epoch is raised
			markers = append(markers, Batch{Type: Abort, Transactional: true,
				ProducerID: t.ProducerID, ProducerEpoch: t.ProducerEpoch, CoordinatorEpoch: t.CoordinatorEpoch})
		}
	case ResetProducers:
		markers = []Batch{{Type: PIDReset, ProducerID: None, ProducerEpoch: None}}
	}
	for i := range markers {
		m := &markers[i]
		m.Base, m.Last, m.LeaderEpoch, m.BaseSequence = logEnd+int64(i), logEnd+int64(i), leaderEpoch, None
	}
	return markers
}
