package readback

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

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
		configs, hasConfigs := call[*wire.DescribeConfigsResponse](r, broker,
			&wire.DescribeConfigsRequest{Topics: ids, Correlation: r.correlation})
		acls, hasACLs := call[*wire.DescribeAclsResponse](r, broker, &wire.DescribeAclsRequest{Correlation: r.correlation})
		if !hasConfigs || !hasACLs {
			return false
		}
		r.report(typed.ClusterRead{Round: r.round}.Pack())
		for _, t := range topics.Topics {
			r.report(typed.TopicValue{Stage: event.Described, Topic: t.Topic, Partitions: int32(t.Partitions)}.Pack())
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
			r.report(typed.ConfigValue{Stage: event.Described, Topic: c.Topic, Config: k, Set: true, Value: v.Number}.Pack())
		}
		for _, a := range acls.Acls {
			r.report(typed.ACLValue{Stage: event.Described, ACL: a.Word(), Present: true}.Pack())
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
			if !ok || res.Code != wire.OK {
				return false
			}
			r.report(typed.OffsetValue{
				Stage:     event.Described,
				Partition: p,
				Cluster:   r.cluster.ID,
				Group:     g.Client,
				Offset:    res.Offset,
				Epoch:     res.Epoch,
			}.Pack())
			return true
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
	described := typed.MirrorDescribed{
		Partition: p,
		Mirror:    m,
		Desired:   res.Desired,
		State:     res.State.State,
		Reason:    res.State.Reason,
		Attempts:  res.State.Attempts,
		Epoch:     record.NoPosition,
		Offset:    record.NoPosition,
	}
	if res.LagKnown {
		described.Lag, described.LagKnown = res.Lag, true
	}
	if res.HasPosition {
		described.Epoch, described.Offset = res.Position.Epoch, res.Position.Offset
	}
	r.report(described.Pack())
	return true
}
