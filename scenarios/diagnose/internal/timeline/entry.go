package timeline

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// Entry is an event on one cluster.
type Entry struct {
	Moment
	Kind     Kind
	Cluster  id.Cluster
	From, To int64 // the offsets that it is about; to is exclusive
	Batch    *record.Batch
	Topic    id.Topic
	Group    id.Node   // or the client that sent the batch
	Unsynced []id.Node // at a stop, the groups that the mirror's filters left out
	Mirror   id.Mirror
	Source   id.Cluster // of that mirror, which may be deleted later
	Desired  record.Desired
	State    record.State
	Reason   record.Reason // of a FAILED state
	Code     wire.Code     // with which a group has stopped reading

	event    uint64       // its index, for a change of a desired or a stored state
	askedBy  *format.Step // that has asked for the desired state, or nil if that is not known
	begun    int          // how many steps had begun at a change of the desired state
	cutOff   bool         // from the source, at such a change
	before   record.State // that a stored state replaces
	attempts int          // of a FAILED state

	divergence  *Divergence      // at a start
	EmptyLeader id.Set           // the successor, if it had a new disk and was elected as the last known leader
	OldLeader   id.Node          // that had the records
	Intact      id.Set           // the other members of the ISR, when a batch of the leader was corrupted
	Config      *ConfigChange    // that has happened
	ExpiredBy   record.ConfigKey // the config under which records expire in that way

	Origin  record.CommitOrigin // of a stored offset
	Accepts Acceptance          // since a change of service

	ByStop        bool  // a stop has truncated the log to its last stable offset
	HighWatermark int64 // before a truncation
	LogStart      int64 // when a group moved
}

// Kind says what an entry records.
type Kind uint8

// The kinds of entry.
const (
	// Of a topic:
	DesiredChanged Kind = iota
	TopicCreated
	TopicRemoved
	ConfigChanged

	// Of a partition:
	Sent           // by a producer
	Written        // for a producer
	Committed      // by a COMMIT marker
	Truncated      // by a leader
	LeftWithLeader // whose successor has a shorter log
	LeaderMoved    // to another broker
	Corrupted      // on the leader's disk
	Expired        // by retention, DeleteRecords or the cleaner
	StateStored
	OffsetStored
	OffsetRemoved
	GroupMoved     // to offset to
	ReadAgain      // by a group
	ServiceChanged // the cluster takes other writes than before

	// Of a client:
	MemberJoined
	MemberLeft
	MemberCrashed

	// Of a group:
	GroupOccupied
	GroupEmptied
	GroupFilterChanged // of a mirror on the cluster
)

// On matches the entries of kind k on one cluster.
func (k Kind) On(c id.Cluster) func(*Entry) bool {
	return func(x *Entry) bool { return x.Kind == k && x.Cluster == c }
}

// Desired matches the entries that give the topic a desired state on cluster c.
func Desired(d record.Desired, c id.Cluster) func(*Entry) bool {
	return func(x *Entry) bool { return DesiredChanged.On(c)(x) && x.Desired == d }
}

// ConfigChange is a change of a topic config on one cluster.
type ConfigChange struct {
	Key        record.ConfigKey
	Set        bool       // otherwise it was removed
	Value      int64      // if set
	SyncedFrom id.Cluster // ledger.NoCluster unless a mirror has made the change
}
