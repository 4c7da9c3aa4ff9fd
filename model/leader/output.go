package leader

import "mirrorsim/model/kip1279"

// Output is the result of a Step. The host applies Access at once, and then runs all Commands in order before the next input.
type Output struct {
	// Access is how the broker treats other clients from now on.
	Access Access `json:"access"`
	// Commands is the commands to run, at most 100.
	Commands []Command `json:"commands,omitzero"`
}

// Access is how the broker treats other clients of the partition until the next Step. Every Output replaces it.
// The zero value admits none of them.
type Access struct {
	// Produce accepts writes and transaction markers from local clients. Otherwise a write gets READ_ONLY_TOPIC.
	Produce bool `json:"produce,omitzero"`
	// OffsetSync lets the source's group offsets be bounded by this log and committed here. The log must then be a prefix of the
	// source's, and no group's offset may be above its end. The KIP's texts and aligned do not read it.
	OffsetSync bool `json:"offsetSync,omitzero"`
	// Markers answers local transaction coordinators while Desired is mirroring or paused. Only hardened reads it.
	Markers MarkerAccess `json:"markers,omitzero"`
}

// MarkerAccess is the answer to WriteTxnMarkers, for a transaction that was open when the topic became a mirror.
type MarkerAccess string

// The answers.
const (
	RetryMarkers  MarkerAccess = ""       // NOT_LEADER_OR_FOLLOWER: the coordinator retries, and its transactional id stays blocked
	AcceptMarkers MarkerAccess = "accept" // the marker is appended
	RefuseMarkers MarkerAccess = "refuse" // READ_ONLY_TOPIC: the coordinator gives up on this partition
)

// Command is a request, or a change to the log. Each [Kind] says which of the other fields it uses. Setting any other is illegal, and so
// is a negative number outside Record, LME and Markers.
type Command struct {
	// Kind is the kind of command.
	Kind Kind `json:"kind"`
	// BackOff delays the first attempt. The delay doubles with each such request, until a state is stored or a fetch matches the log.
	// Set it whenever a request is repeated after an error. It is legal on the requests that leave the broker.
	BackOff bool `json:"backOff,omitzero"`

	// Record is the state to store, or for WriteLME the current one. Its LeaderEpoch is normally the View's.
	Record *Record `json:"record,omitzero"`
	// LME is the value to store.
	LME *kip1279.LME `json:"lme,omitzero"`
	// KeepFirst has the coordinator keep an LME that it already has from the same Run.
	KeepFirst bool `json:"keepFirst,omitzero"`
	// Barrier has the read wait for the coordinator's uncommitted writes. After a rejection, a read without it can return the old state.
	Barrier bool `json:"barrier,omitzero"`
	// LongPoll lets the source hold the fetch until it has batches or fetch.max.wait.ms has passed.
	LongPoll bool `json:"longPoll,omitzero"`
	// Lower lowers the group offsets that are above the first offset of the oldest open transaction, or else above the log end.
	Lower bool `json:"lower,omitzero"`
	// Epoch is the lowest acceptable leader epoch.
	Epoch int32 `json:"epoch,omitzero"`
	// Offset is an offset in the local log.
	Offset int64 `json:"offset,omitzero"`
	// Count is the number of batches to append.
	Count int `json:"count,omitzero"`
	// Markers is 1 to 1,000 ABORT or MIRROR_PID_RESET batches, as from kip1279.Markers. The host reads only Type, ProducerID,
	// ProducerEpoch and CoordinatorEpoch.
	Markers []kip1279.Batch `json:"markers,omitzero"`
	// Until is the conditions to wait for.
	Until Replication `json:"until,omitzero"`
	// Millis is the time to sleep, at most a day.
	Millis int64 `json:"millis,omitzero"`
	// Of is the kind of request to cancel. It need not be outstanding.
	Of Kind `json:"of,omitzero"`
}
