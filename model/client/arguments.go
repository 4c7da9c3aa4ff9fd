package client

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// emitArguments reports the values that a request to cluster c asks to store. op is 0 for a group member's request.
func emitArguments(request wire.Body, c id.Cluster, op uint32, out *node.Effects) {
	switch r := request.(type) {
	case *wire.CreateMirrorRequest:
		out.Report(typed.MirrorValue{Stage: event.Requested, Op: op, Mirror: r.Mirror.Mirror, Source: r.Mirror.Source}.Pack())
	case *wire.CreateTopicsRequest:
		for _, t := range r.Topics {
			out.Report(typed.TopicValue{
				Stage:      event.Requested,
				Op:         op,
				Topic:      t.Record.Topic,
				Partitions: int32(t.Record.Partitions),
				Unclean:    t.Record.Unclean,
			}.Pack())
			for _, config := range t.Configs {
				emitConfigChange(wire.TopicConfig{Topic: config.Topic, Key: config.Key.String(), Value: config.Value}, op, out)
			}
		}
	case *wire.CreatePartitionsRequest:
		for _, t := range r.Topics {
			out.Report(typed.TopicValue{Stage: event.Requested, Op: op, Topic: t, Partitions: int32(r.Partitions)}.Pack())
		}
	case *wire.IncrementalAlterConfigsRequest:
		for _, change := range r.Changes {
			emitConfigChange(change, op, out)
		}
		if r.GroupFilter != nil {
			emitGroupFilter(r.GroupFilter, op, out)
		}
		if r.TopicFilter != nil {
			emitTopicFilter(r.TopicFilter, op, out)
		}
	case *wire.CreateAclsRequest:
		for _, a := range r.Acls {
			out.Report(typed.ACLValue{Stage: event.Requested, Op: op, ACL: a.Word(), Present: true}.Pack())
		}
	case *wire.DeleteAclsRequest:
		for _, a := range r.Acls {
			out.Report(typed.ACLValue{Stage: event.Requested, Op: op, ACL: a.Word(), Present: false}.Pack())
		}
	case *wire.OffsetCommitRequest:
		out.Report(typed.OffsetValue{
			Stage:     event.Requested,
			Op:        op,
			Partition: r.Partition,
			Cluster:   c,
			Group:     r.Group.Client,
			Offset:    r.Offset,
			Epoch:     r.Epoch,
		}.Pack())
	case *wire.TxnOffsetCommitRequest:
		emitArguments(&wire.OffsetCommitRequest{Group: r.Group, Partition: r.Partition, Offset: r.Offset, Epoch: r.Epoch}, c, op, out)
	case *wire.DeleteRecordsRequest:
		out.Report(typed.LogCleaned{Op: op, Partition: r.Partition, Cleaning: event.DeleteBefore, Before: r.Offset}.Pack())
	}
}

// emitConfigChange reports a request to set or delete a config. An unknown config or an invalid value is not reported.
func emitConfigChange(change wire.TopicConfig, op uint32, out *node.Effects) {
	key, known := record.ParseConfigKey(change.Key)
	value, valid := record.ParseConfig(key, change.Value)
	deleted := change.Value == ""
	if known && (valid || deleted) {
		out.Report(typed.ConfigValue{
			Stage:  event.Requested,
			Op:     op,
			Topic:  change.Topic,
			Config: key,
			Set:    valid,
			Value:  value.Number,
		}.Pack())
	}
}

// emitGroupFilter reports what a requested filter does to each group.
func emitGroupFilter(filter *record.GroupFilterRecord, op uint32, out *node.Effects) {
	for _, x := range filter.Intent {
		out.Report(typed.GroupFilterValue{
			Stage:   event.Requested,
			Op:      op,
			Mirror:  filter.Mirror,
			Group:   x.Group,
			Exclude: filter.Exclude,
			Passes:  x.Passes,
		}.Pack())
	}
}

// emitTopicFilter reports what a requested list does to each topic.
func emitTopicFilter(filter *record.TopicFilterRecord, op uint32, out *node.Effects) {
	for _, x := range filter.Intent {
		out.Report(typed.TopicFilterValue{
			Stage:   event.Requested,
			Op:      op,
			Mirror:  filter.Mirror,
			Topic:   x.Topic,
			Exclude: filter.Exclude,
			Passes:  x.Passes,
		}.Pack())
	}
}

// setOptions adds to an AdminCalled event the options of its request.
func setOptions(called *typed.AdminCalled, request wire.Body) {
	switch r := request.(type) {
	case *wire.ElectLeadersRequest:
		called.Unclean = r.Unclean
	case *wire.InitProducerIdRequest:
		called.Client = r.Client
	case *wire.OffsetCommitRequest:
		called.Client = r.Group.Client
	case *wire.MirrorTopicsRequest:
		called.Patterns = len(r.Patterns) > 0
	}
}

// emitAcknowledged reports that cluster c has acknowledged a member's commit of an offset.
func emitAcknowledged(group id.Node, c id.Cluster, x nextInput, out *node.Effects) {
	out.Report(typed.OffsetValue{
		Stage:     event.Acknowledged,
		Partition: x.partition,
		Cluster:   c,
		Group:     group,
		Offset:    x.offset,
		Epoch:     x.epoch,
	}.Pack())
}
