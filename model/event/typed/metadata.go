package typed

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// TopicCreated says that a topic was created. A PartitionChanged follows for each partition.
//
//event:kind number=9 group=Metadata from=metadata-log
type TopicCreated struct {
	Topic      id.Topic
	Partitions int32            `slot:"Sequence" range:"1..65535"` // the partition count
	MinISR     uint8            `slot:"To"`                        // min.insync.replicas
	Flags      event.TopicFlags `slot:"From" file:",optional"`     // marks internal topics and unclean elections
}

// PartitionChanged is a partition's registration after its creation, an election, an epoch bump or an ISR change.
//
//event:kind number=10 group=Metadata from=metadata-log
type PartitionChanged struct {
	Partition       id.Partition
	Leader          id.Node           `slot:"Peer" file:",optional"` // none if the partition is offline
	LeaderEpoch     int32             // the new leader epoch
	PartitionEpoch  int32             `slot:"Sequence"` // rises with every change
	ISR             id.Set            `slot:"Digest"`   // the in-sync replicas
	Replicas        id.Set            `slot:"Offset"`   // the assigned replicas
	Cause           event.ChangeCause // why it changed
	Eligible        id.Set            `slot:"End" file:",optional"`        // the eligible leader replicas of KIP-966
	LastKnownLeader id.Set            `slot:"ProducerID" file:",optional"` // at most one broker
	Reassigning     bool              `slot:"To" file:",optional"`         // a reassignment is in progress
}

// TopicRemoved says that a topic was deleted.
//
//event:kind number=11 group=Metadata from=metadata-log
type TopicRemoved struct {
	Topic id.Topic
}

// TopicGrown says that a topic got more partitions. A PartitionChanged follows for each new one.
//
//event:kind number=12 group=Metadata from=metadata-log
type TopicGrown struct {
	Topic      id.Topic
	Partitions int32     `slot:"Sequence" range:"1..65535"` // the partition count
	ByMirror   id.Mirror `slot:"Mirror" file:",optional"`   // the mirror that synced the change; none if a user made it
}

// MirrorCreated says that a mirror was created, or that its topic patterns changed.
//
//event:kind number=13 group=Metadata from=metadata-log
type MirrorCreated struct {
	Mirror id.Mirror
	Source id.Cluster `slot:"To"` // the cluster that it copies from
}

// MirrorRemoved says that a mirror was deleted.
//
//event:kind number=14 group=Metadata from=metadata-log
type MirrorRemoved struct {
	Mirror id.Mirror
}

// IntentChanged says that the desired mirror state of a topic was set. RecoverMirrorTopics sets the same state again.
//
//event:kind number=15 group=Metadata from=metadata-log
type IntentChanged struct {
	Topic      id.Topic
	Mirror     id.Mirror
	Desired    record.Desired `slot:"To"`                        // the desired state
	Recoveries int32          `slot:"Sequence" file:",optional"` // counts the RecoverMirrorTopics requests
	Discovered bool           `slot:"Cause" file:",optional"`    // the mirror's patterns started the topic
	Excluded   bool           `slot:"From" file:",optional"`     // the mirror's exclude list stopped the topic
}

// AclChanged says that an ACL binding was added or removed.
//
//event:kind number=16 group=Metadata from=metadata-log
type AclChanged struct {
	ACL      uint64    `slot:"Digest" form:"acl"`       // the binding
	Added    bool      `slot:"To"`                      // false if it was removed
	ByMirror id.Mirror `slot:"Mirror" file:",optional"` // the mirror that synced the change; none if a user made it
}

// ConfigChanged says that a dynamic config of a topic was set or deleted.
//
//event:kind number=17 group=Metadata from=metadata-log
type ConfigChanged struct {
	Topic    id.Topic
	Config   record.ConfigKey `slot:"To"`                                         // the config's name
	Set      bool             `slot:"From" file:"-"`                              // false if the config was deleted
	Value    int64            `slot:"Offset" file:",optional" form:"configValue"` // the value; none if the config was deleted
	ByMirror id.Mirror        `slot:"Mirror" file:",optional"`                    // the mirror that synced the change; none if a user made it
}

// BrokerChanged says that a broker has registered, or was fenced or unfenced.
//
//event:kind number=18 group=Metadata from=metadata-log
type BrokerChanged struct {
	Broker      id.Node `slot:"Peer"`     // the broker concerned
	Incarnation int32   `slot:"Sequence"` // counts the node's starts, from 1
	Fenced      bool    `slot:"To"`       // the broker is fenced now
}

// ControllerElected says that the cluster has a new active controller.
//
//event:kind number=19 group=Metadata from=metadata-log
type ControllerElected struct {
	Controller      id.Node `slot:"Peer" role:"controller"` // the active controller
	ControllerEpoch int32   `slot:"LeaderEpoch"`            // its epoch
}

// GroupFilterChanged says that a group filter of a mirror was replaced. There is one event for each group.
//
//event:kind number=93 group=Metadata from=metadata-log
type GroupFilterChanged struct {
	Mirror  id.Mirror
	Group   id.Node `slot:"Peer" role:"client"` // the group, named by its client
	Exclude bool    `slot:"From"`               // the filter is mirror.groups.exclude, not mirror.groups.include
	Passes  bool    `slot:"To"`                 // the new filter lets the group through
}

// TopicFilterChanged says that a config change has replaced a topic list of a mirror. There is one event for each topic.
//
//event:kind number=97 group=Metadata from=metadata-log
type TopicFilterChanged struct {
	Mirror  id.Mirror
	Topic   id.Topic
	Exclude bool `slot:"From"` // the list is mirror.topics.exclude, not mirror.topics.include
	Passes  bool `slot:"To"`   // the new list lets the topic through
}

// SyncAcknowledged says that the controller has answered a request of a metadata sync that carries the version of its source's metadata.
//
//event:kind number=99 group=Metadata from=controller
type SyncAcknowledged struct {
	Mirror  id.Mirror
	Source  id.Cluster `slot:"From"`
	Version int64      `slot:"Offset"` // the end of the source's last change that the sync had read
	Changed bool       `slot:"To"`     // the request has changed a topic, a config or an ACL
}
