package readback

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

const described = uint8(event.Described)

// readMetadata reports the cluster's topics, configs and ACLs. It returns whether they were available.
func (r *Reader) readMetadata() bool {
	r.cluster.partitions = nil
	return r.retry(func(broker id.Node) bool {
		topics, ok := call[*wire.DescribeTopicPartitionsResponse](r, broker, &wire.DescribeTopicPartitionsRequest{Correlation: r.correlation})
		if !ok {
			return false
		}
		var ids []id.Topic
		for _, t := range topics.Topics {
			ids = append(ids, t.Topic)
		}
		configs, hasConfigs := call[*wire.DescribeConfigsResponse](r, broker, &wire.DescribeConfigsRequest{Topics: ids, Correlation: r.correlation})
		acls, hasACLs := call[*wire.DescribeAclsResponse](r, broker, &wire.DescribeAclsRequest{Correlation: r.correlation})
		if !hasConfigs || !hasACLs {
			return false
		}
		r.report(event.Event{Kind: event.ClusterRead, Peer: id.None, Sequence: r.round})
		for _, t := range topics.Topics {
			r.report(event.Event{Kind: event.TopicValue, Peer: id.None, Cause: described, Partition: id.Partition{Topic: t.Topic}, Offset: int64(t.Partitions)})
			for i := range t.Partitions {
				r.cluster.partitions = append(r.cluster.partitions, id.Partition{Topic: t.Topic, Index: i})
			}
		}
		for _, c := range configs.Configs {
			k, stored := record.ParseConfigKey(c.Key)
			if !stored { // mirror.name; describe reports the desired state
				continue
			}
			v, _ := record.ParseConfig(k, c.Value)
			r.report(event.Event{Kind: event.ConfigValue, Peer: id.None, Cause: described, Partition: id.Partition{Topic: c.Topic},
				To: uint8(k), From: 1, Offset: v.Number})
		}
		for _, a := range acls.Acls {
			r.report(event.Event{Kind: event.ACLValue, Peer: id.None, Cause: described, Digest: a.Word(), To: 1})
		}
		return true
	})
}

// readCoordinators reports a partition's mirror state and each group's offset. It returns whether all were available.
func (r *Reader) readCoordinators(p id.Partition) bool {
	all := true
	for m := 1; m < r.mirrors; m++ {
		all = r.retry(func(broker id.Node) bool { return r.describe(id.Mirror(m), p, broker) }) && all
	}
	for _, g := range r.groups {
		all = r.retry(func(broker id.Node) bool {
			res, ok := call[*wire.OffsetFetchResponse](r, broker, &wire.OffsetFetchRequest{Group: g, Partition: p, Correlation: r.correlation})
			if ok = ok && res.Code == wire.OK; ok {
				r.report(event.Event{Kind: event.OffsetValue, Cause: described, From: uint8(r.cluster.ID), Peer: g.Client, Partition: p,
					Offset: res.Offset, BatchEpoch: res.Epoch})
			}
			return ok
		}) && all
	}
	return all
}

// describe reports the response to DescribeMirrors. A partition that is not in the mirror is reported with no desired state.
func (r *Reader) describe(m id.Mirror, p id.Partition, broker id.Node) bool {
	res, ok := call[*wire.DescribeMirrorsResponse](r, broker,
		&wire.DescribeMirrorsRequest{Mirror: m, Partition: p, Client: id.None, Correlation: r.correlation})
	if !ok || res.Code.Retriable() {
		return false
	}
	e := event.Event{Kind: event.MirrorDescribed, Peer: id.None, Partition: p, Mirror: m, From: uint8(res.Desired), To: uint8(res.State.State),
		Cause: uint8(res.State.Reason), Sequence: int32(res.State.Attempts), BatchEpoch: record.NoPosition, ProducerID: record.NoPosition}
	if res.LagKnown {
		e.Offset, e.End = res.Lag, 1
	}
	if res.HasPosition {
		e.BatchEpoch, e.ProducerID = res.Position.Epoch, res.Position.Offset
	}
	r.report(e)
	return true
}
