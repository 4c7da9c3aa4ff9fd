package kip1279

import "strconv"

// State is the actual state of a mirrored partition. Its leader stores it in __mirror_state, and then runs the state's action.
type State string

// The states, with their actions. A finished action leads to the state in parentheses, and a failed one to Failed.
const (
	Unknown      State = "UNKNOWN"       // nothing is stored yet
	Preparing    State = "PREPARING"     // truncate to the LME and wait for the followers (Mirroring); the prototype's LOG_ALIGNMENT
	EpochFencing State = "EPOCH_FENCING" // bump the leader epoch above the source's (Mirroring)
	ULERecovery  State = "ULE_RECOVERY"  // truncate after an unclean election on the source, and wait for all replicas (Mirroring)
	Mirroring    State = "MIRRORING"     // fetch from the source
	Pausing      State = "PAUSING"       // remove the fetcher (Paused)
	Paused       State = "PAUSED"        // stay read-only
	Stopping     State = "STOPPING"      // run the steps of the stop (Stopped)
	Stopped      State = "STOPPED"       // accept writes
	Failed       State = "FAILED"        // wait for a retry
)

// Failure describes a partition in Failed.
type Failure struct {
	From     State `json:"previousState"`
	RetryDue bool  `json:"retryDue"` // the backoff has ended, or the operator has sent RecoverMirrorTopics
}

// Machine is the state machine of a mirrored partition.
type Machine struct {
	StopsUnknown     bool // otherwise a partition that is stopped before it has a state stays read-only
	StopsFailed      bool // a stop does not wait for the retry
	FailsWhenStopped bool // the metadata sync continues after a stop, and can fail the partition
	StopWaits        bool // a stop waits for the action of PREPARING, EPOCH_FENCING, ULE_RECOVERY or PAUSING to end
}

// Legal reports whether the coordinator may store to over from. Storing the same state again repeats its action.
func (m Machine) Legal(from, to State) bool {
	if from == to {
		return to != Unknown
	}
	switch to {
	case Preparing:
		return from == Unknown || from == Stopped || from == Failed
	case Mirroring:
		return from == Preparing || from == EpochFencing || from == ULERecovery || from == Paused || from == Failed
	case EpochFencing, ULERecovery, Pausing:
		return from == Mirroring
	case Paused:
		return from == Pausing
	case Stopping:
		busy := from == Preparing || from == EpochFencing || from == ULERecovery || from == Pausing
		return from != Stopped && (from != Unknown || m.StopsUnknown) && (!busy || !m.StopWaits)
	case Stopped:
		return from == Stopping || from == Failed && m.FailsWhenStopped
	case Failed:
		return from != Stopped || m.FailsWhenStopped
	}
	return false
}

// Next returns the state to which the leader moves a partition of a mirrored topic, so desired is not NotMirrored. It returns
// actual if that state's action should continue. f is read only in Failed. A paused partition that a stale leader has failed gets
// Paused, which Legal refuses, so it stays in Failed until it is resumed or stopped.
//
// Next does not know that an action has finished. The leader then stores the state that follows it, as listed at the constants of
// [State], without calling Next.
func (m Machine) Next(desired Desired, actual State, f Failure) State {
	switch {
	case actual != Failed:
		return m.towards(desired, actual)
	case desired == WantStopped && m.StopsFailed:
		return Stopping
	case !f.RetryDue:
		return Failed
	}
	from := f.From
	if from == EpochFencing || from == ULERecovery || from == Pausing {
		from = Mirroring // which leads there again if it still has to
	}
	if desired == WantStopped && from != Stopping && from != Stopped {
		return m.towards(WantMirroring, from) // the stop has to wait until the partition has recovered
	}
	if to := m.towards(desired, from); m.Legal(Failed, to) {
		return to
	}
	return from
}

func (m Machine) towards(desired Desired, actual State) State {
	switch {
	case desired == WantStopped:
		if !m.Legal(actual, Stopping) {
			return actual
		}
		return Stopping
	case actual == Unknown, actual == Stopped:
		return Preparing // for a pause too, which is reached through Mirroring
	case desired == WantPaused && actual == Mirroring:
		return Pausing
	case desired == WantMirroring && actual == Paused:
		return Mirroring // nothing was written meanwhile, so the log is still aligned
	}
	return actual
}

// Writable reports whether the leader accepts client writes. Otherwise it returns READ_ONLY_TOPIC.
func Writable(desired Desired, actual State) bool {
	return desired == NotMirrored || desired == WantStopped && actual == Stopped
}

// StatePartition returns which of the n partitions of __mirror_state stores a partition's state and LME. Its leader is the
// coordinator. topicID is in Kafka's text form. Like mirror it is ASCII, so its bytes are Java's chars.
func StatePartition(mirror, topicID string, partition, n int32) int32 {
	var hash int32 // String.hashCode of "mirror:topicId:partition"; it overflows
	for _, part := range [...]string{mirror, ":", topicID, ":", strconv.Itoa(int(partition))} {
		for _, c := range []byte(part) {
			hash = 31*hash + int32(c)
		}
	}
	return max(hash, -hash, 0) % n // Utils.abs, which maps Integer.MIN_VALUE to 0
}
