package typed

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// RecordingStarted says that the clusters are empty, and that the history has all events of the outside view.
//
//event:kind number=79 group=Outside from=admin
type RecordingStarted struct {
	Settle             id.Duration `slot:"Offset" file:"settle_us"` // the longest delay without a fault
	StartCreatesTopics bool        `slot:"To"`                      // starting a mirror creates a missing topic
}

// BatchSent has the records of the preceding ProduceCalled.
//
//event:kind number=80 group=Outside from=client
type BatchSent struct {
	Partition id.Partition  `form:"clientPartition"`
	Op        uint32        // shared by the events of one request
	Batch     *record.Batch // as the producer built it
}

// BatchPolled is one batch of the following ConsumerRead or LogRead.
//
//event:kind number=81 group=Outside from=client,admin
type BatchPolled struct {
	Batch *record.Batch // as it was fetched
}

// LogCleaned says that the operator asks for records to be removed from a log.
//
//event:kind number=82 group=Outside from=admin
type LogCleaned struct {
	Op        uint32         `file:",optional"` // the request that carries it, if any
	Partition id.Partition   `form:"clientPartition"`
	Cleaning  event.Cleaning `slot:"Cause"`                                // how they are removed
	Before    int64          `slot:"Offset" file:",optional" range:"-1.."` // the new log start offset of a deletion; -1 for the high watermark
}

// MirrorIncludes says that a mirror's patterns select a topic or a group.
//
//event:kind number=83 group=Outside from=admin
type MirrorIncludes struct {
	Mirror id.Mirror
	Topic  id.Topic `file:",optional"`                           // none if a group is selected
	Group  id.Node  `slot:"Peer" role:"client" file:",optional"` // none if a topic is selected
}

// MirrorValue is a mirror's source, as the operator knows it.
//
//event:kind number=84 group=Outside from=admin
type MirrorValue struct {
	Stage  event.Stage `slot:"Cause"`     // how the value is known
	Op     uint32      `file:",optional"` // the request that carries it, if any
	Mirror id.Mirror
	Source id.Cluster `slot:"To"` // the cluster that it copies from
}

// TopicValue is a topic's partition count, as the operator knows it.
//
//event:kind number=85 group=Outside from=admin
type TopicValue struct {
	Stage      event.Stage `slot:"Cause"`     // how the value is known
	Op         uint32      `file:",optional"` // the request that carries it, if any
	Topic      id.Topic
	Partitions int32 `slot:"Offset" range:"0..65535"` // the partition count
	Unclean    bool  `slot:"To" file:",optional"`     // unclean.leader.election.enable
}

// ConfigValue is a dynamic config of a topic, as the operator knows it.
//
//event:kind number=86 group=Outside from=admin
type ConfigValue struct {
	Stage  event.Stage `slot:"Cause"`     // how the value is known
	Op     uint32      `file:",optional"` // the request that carries it, if any
	Topic  id.Topic
	Config record.ConfigKey `slot:"To"`                                         // the config's name
	Set    bool             `slot:"From" file:"-"`                              // false if the config was deleted
	Value  int64            `slot:"Offset" file:",optional" form:"configValue"` // the value; none if the config was deleted
}

// ACLValue is an ACL binding, as the operator knows it.
//
//event:kind number=87 group=Outside from=admin
type ACLValue struct {
	Stage   event.Stage `slot:"Cause"`             // how the value is known
	Op      uint32      `file:",optional"`         // the request that carries it, if any
	ACL     uint64      `slot:"Digest" form:"acl"` // the binding
	Present bool        `slot:"To"`                // false if it is deleted
}

// OffsetValue is a group's committed offset, as a client or the operator knows it.
//
//event:kind number=88 group=Outside from=client,admin
type OffsetValue struct {
	Stage     event.Stage  `slot:"Cause"`     // how the value is known
	Op        uint32       `file:",optional"` // the request that carries it, if any
	Partition id.Partition `form:"clientPartition"`
	Cluster   id.Cluster   `slot:"From"`                    // the cluster addressed
	Group     id.Node      `slot:"Peer" role:"client"`      // the group, named by its client
	Offset    int64        `range:"-1.."`                   // the next offset to read, or -1
	Epoch     int32        `slot:"BatchEpoch" range:"-1.."` // the leader epoch of the previous record, or -1
}

// ClusterRead starts a round of the read-back on a cluster. All of its topics, configs and ACLs follow.
//
//event:kind number=89 group=Outside from=admin
type ClusterRead struct {
	Round int32 `slot:"Sequence"` // counts from 1
}

// LogRead says that the read-back has fetched a whole log from one broker.
//
//event:kind number=90 group=Outside from=admin
type LogRead struct {
	Partition     id.Partition
	Broker        id.Node `slot:"Peer"`   // the broker that served the fetch
	ReadCommitted bool    `slot:"To"`     // isolation.level is read_committed
	Earliest      int64   `slot:"Offset"` // the first offset of the log
	Latest        int64   `slot:"End"`    // the offset at which the read ended
}

// GroupFilterValue is what one group filter of a mirror does to a group, as the operator knows it. A history has these events only if
// it changes a filter. They then take precedence over MirrorIncludes.
//
//event:kind number=94 group=Outside from=admin
type GroupFilterValue struct {
	Stage   event.Stage `slot:"Cause"`     // how the value is known
	Op      uint32      `file:",optional"` // the request that carries it, if any
	Mirror  id.Mirror
	Group   id.Node `slot:"Peer" role:"client"` // the group, named by its client
	Exclude bool    `slot:"From"`               // the filter is mirror.groups.exclude, not mirror.groups.include
	Passes  bool    `slot:"To"`                 // the filter lets the group through
}

// TopicFilterValue is what one topic list of a mirror does to a topic, as the operator knows it. A history has these events only if
// it changes a list by config. They then take precedence over MirrorIncludes.
//
//event:kind number=98 group=Outside from=admin
type TopicFilterValue struct {
	Stage   event.Stage `slot:"Cause"`     // how the value is known
	Op      uint32      `file:",optional"` // the request that carries it, if any
	Mirror  id.Mirror
	Topic   id.Topic
	Exclude bool `slot:"From"` // the list is mirror.topics.exclude, not mirror.topics.include
	Passes  bool `slot:"To"`   // the list lets the topic through
}
