package typed

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ProcessorAssigned says that a processor is to write one result to a topic for each record of a partition.
//
//event:kind number=100 group=Client from=client
type ProcessorAssigned struct {
	Partition  id.Partition `form:"clientPartition"`
	Cluster    id.Cluster   `slot:"From"`                      // the cluster addressed
	Output     id.Topic     `slot:"Sequence" form:"bareTopic"` // the topic of the results
	WholeTopic bool         `slot:"To" file:",optional"`       // every partition of the input topic is to be processed
}

// BatchProcessed says that a processor has made one result for each record of a polled batch, for one output topic.
//
//event:kind number=101 group=Client from=client
type BatchProcessed struct {
	Partition  id.Partition  `form:"clientPartition"`
	Cluster    id.Cluster    `slot:"From"`   // the cluster addressed
	From       int64         `slot:"Offset"` // records below this offset are left out
	FirstValue uint64        `slot:"Digest"` // the value of the first result; the others count up from it
	Batch      *record.Batch // the input, as it was fetched
}
