package typed

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// AdminCalled says that the operator has sent a request. A request for several topics has one event per topic.
//
//event:kind number=76 group=Admin from=admin
type AdminCalled struct {
	Op       uint32             // shared by the events of one request
	Cluster  id.Cluster         `slot:"From"`                                // the cluster addressed
	Request  event.AdminRequest `slot:"To"`                                  // such as StopMirrorTopics or DeleteMirrorRequest
	Topic    id.Topic           `file:",optional"`                           // none if the request names no topic
	Index    uint16             `file:",optional"`                           // the partition, if the request names one
	Mirror   id.Mirror          `file:",optional"`                           // none if the request names no mirror
	Unclean  bool               `slot:"Cause" file:",optional"`              // the request is for an unclean election
	Client   id.Node            `slot:"Peer" role:"client" file:",optional"` // the producer to fence or the group to reset
	Patterns bool               `slot:"Sequence" file:",optional"`           // the request has topic patterns
}

// AdminReturned is the outcome of an AdminCalled for one topic.
//
//event:kind number=77 group=Admin from=admin
type AdminReturned struct {
	Op      uint32     // shared by the events of one request
	Cluster id.Cluster `slot:"From"`      // the cluster addressed
	Topic   id.Topic   `file:",optional"` // none if the request names no topic
	Index   uint16     `file:",optional"` // the partition, if the request names one
	Mirror  id.Mirror  `file:",optional"` // none if the request names no mirror
	Code    wire.Code  `slot:"To"`        // the error code
}

// MirrorDescribed is the response to DescribeMirrors for one partition. It precedes its AdminReturned.
//
//event:kind number=78 group=Admin from=admin
type MirrorDescribed struct {
	Partition id.Partition
	Mirror    id.Mirror
	Op        uint32         // shared by the events of one request
	Desired   record.Desired `slot:"From"`                       // the desired state
	State     record.State   `slot:"To"`                         // the mirror state
	Reason    record.Reason  `slot:"Cause"`                      // why the partition failed
	Attempts  int16          `slot:"Sequence" range:"-1..32767"` // failures in a row; -1 if not retryable
	Lag       int64          `slot:"Offset" range:".."`          // in offsets; 0 if unknown
	LagKnown  bool           `slot:"End"`                        // the response has a lag
	Epoch     int32          `slot:"BatchEpoch" range:"-1.."`    // the last mirrored epoch, or -1
	Offset    int64          `slot:"ProducerID" range:"-1.."`    // the last mirrored offset (exclusive), or -1
}

// ProductionNamed says that the operator has declared a topic to be in production on the admin's cluster.
//
//event:kind number=95 group=Admin from=admin
type ProductionNamed struct {
	Topic id.Topic
}
