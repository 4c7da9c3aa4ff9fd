package client

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// emitArguments reports the values that a request to cluster c asks to store. op is 0 for a group member's request.
func emitArguments(request wire.Body, c id.Cluster, op uint32, out *node.Effects) {
	emit := func(k event.Kind, t id.Topic) *event.Event {
		e := out.Emit(k, id.Partition{Topic: t})
		e.Op, e.Cause = op, uint8(event.Requested)
		return e
	}
	switch r := request.(type) {
	case *wire.CreateMirrorRequest:
		e := emit(event.MirrorValue, 0)
		e.Mirror, e.To = r.Mirror.Mirror, uint8(r.Mirror.Source)
	case *wire.CreateTopicsRequest:
		for _, t := range r.Topics {
			e := emit(event.TopicValue, t.Record.Topic)
			e.Offset, e.To = int64(t.Record.Partitions), id.Bit(t.Record.Unclean)
		}
	case *wire.CreatePartitionsRequest:
		for _, t := range r.Topics {
			emit(event.TopicValue, t).Offset = int64(r.Partitions)
		}
	case *wire.IncrementalAlterConfigsRequest:
		for _, change := range r.Changes {
			k, known := record.ParseConfigKey(change.Key)
			if v, valid := record.ParseConfig(k, change.Value); known && (valid || change.Value == "") {
				e := emit(event.ConfigValue, change.Topic)
				e.To, e.From, e.Offset = uint8(k), id.Bit(valid), v.Number
			}
		}
	case *wire.CreateAclsRequest:
		for _, a := range r.Acls {
			e := emit(event.ACLValue, 0)
			e.Digest, e.To = a.Word(), 1
		}
	case *wire.DeleteAclsRequest:
		for _, a := range r.Acls {
			emit(event.ACLValue, 0).Digest = a.Word()
		}
	case *wire.OffsetCommitRequest:
		e := emit(event.OffsetValue, 0)
		e.Partition, e.From, e.Peer, e.Offset, e.BatchEpoch = r.Partition, uint8(c), r.Group.Client, r.Offset, r.Epoch
	case *wire.DeleteRecordsRequest:
		e := out.Emit(event.LogCleaned, r.Partition)
		e.Op, e.Cause, e.Offset = op, uint8(event.DeleteBefore), r.Offset
	}
}

// setOptions adds to an AdminCalled event the options of its request.
func setOptions(e *event.Event, request wire.Body) {
	switch r := request.(type) {
	case *wire.ElectLeadersRequest:
		e.Cause = id.Bit(r.Unclean)
	case *wire.InitProducerIdRequest:
		e.Peer = r.Client
	case *wire.OffsetCommitRequest:
		e.Peer = r.Group.Client
	case *wire.MirrorTopicsRequest:
		e.Sequence = int32(id.Bit(len(r.Patterns) > 0))
	}
}

// emitCommitted reports that the coordinator has acknowledged the last commit of r's partition.
func (g *groupConsumer) emitCommitted(r *reader, out *node.Effects) {
	e := out.Emit(event.OffsetValue, r.metadata.partition)
	e.Cause, e.From, e.Peer, e.Offset, e.BatchEpoch = uint8(event.Acknowledged), uint8(r.metadata.cluster), g.self, r.saved, r.savedEpoch
}
