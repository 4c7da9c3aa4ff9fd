package symptom

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Detail holds the facts of one violation. If Symptom is None, no other field means anything. Otherwise a fact that does not apply is
// -1 or zero, unless its comment names another value.
type Detail struct {
	Symptom Symptom

	Cluster   id.Cluster   // on which it happened
	Peer      id.Cluster   // the cluster that Cluster was compared with, such as its source; Cluster itself if there is none
	Topic     id.Topic     // also set if it concerns one partition
	Partition id.Partition // zero if it concerns no single partition
	Brokers   id.Set       // those whose logs or actions are at fault, or were compared
	Client    id.Node      // a producer, a consumer or its group; id.None if it concerns none

	Offset      int64 // of the first record or batch concerned, or else the offset that is wrong
	Epoch       int32 // the leader epoch of the batch at Offset; -1 if it concerns no batch, or the check cannot see epochs
	Key         int64 // of the first record concerned
	Records     int   // how many records it concerns, if the check has counted them
	Transaction int64 // the first offset of a transaction that is open

	State   record.State   // the mirror state in which it happened, if that matters
	Desired record.Desired // the topic's desired state, if that matters
	ACL     uint64         // a binding, which id.Names.Acl can name
}
