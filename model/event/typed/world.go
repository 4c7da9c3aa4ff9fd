package typed

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
)

// Started says that a node has booted.
//
//event:kind number=1 group=World from=any
type Started struct {
	Incarnation int32 `slot:"Sequence"` // counts the node's starts, from 1
}

// Crashed says that a node has gone down and lost its memory.
//
//event:kind number=2 group=World from=any
type Crashed struct {
	Cause event.CrashCause // how it went down
}

// LinkSet says that the link from this node to another went up or down, or changed its delay.
//
//event:kind number=3 group=World from=any
type LinkSet struct {
	To    id.Node     `slot:"Peer" role:"any"`        // the node at the other end
	Up    bool        `slot:"To"`                     // messages get through
	Delay id.Duration `slot:"Offset" file:"delay_us"` // the added latency
}

// NodeSet says that a fault of a running node has begun or ended.
//
//event:kind number=4 group=World from=any
type NodeSet struct {
	Hindrance event.Hindrance `slot:"Cause"`                  // the fault
	Begins    bool            `slot:"To"`                     // false if the fault ends
	Delay     id.Duration     `slot:"Offset" file:"delay_us"` // the added latency
	Partition id.Partition    `file:",optional"`              // the broken log; none for all logs
}

// Caught says that a fault has hit a message that this node sent.
//
//event:kind number=5 group=World from=any
type Caught struct {
	To      id.Node     `slot:"Peer" role:"any"`        // the receiver
	Message wire.API    `slot:"To"`                     // the request or response
	Became  event.Catch `slot:"Cause"`                  // the message's fate
	Delay   id.Duration `slot:"Offset" file:"delay_us"` // the added latency
}

// Corrupted says that a bit of a batch was flipped on a broker's disk, or flipped back.
//
//event:kind number=6 group=World from=broker
type Corrupted struct {
	Partition  id.Partition
	BaseOffset int64 `slot:"Offset"` // the batch's first offset
	Corrupt    bool  `slot:"To"`     // false if the batch is intact again
}

// PointReached says that a node has yielded at a failpoint.
//
//event:kind number=7 group=World from=any
type PointReached struct {
	Point point.Point `slot:"To"` // the failpoint
}

// Asserted says that an assertion of the model has failed. The run ends.
//
//event:kind number=8 group=World from=any
type Asserted struct{}

// TimeSkipped says that the simulator has moved its clock over a period in which the nodes would only have polled. The period ends
// at this event, whose node means nothing.
//
//event:kind number=96 group=World from=any
type TimeSkipped struct {
	Duration id.Duration `slot:"Offset" file:"duration_us"` // the length of the period
}
