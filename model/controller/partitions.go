package controller

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// alterPartition changes an ISR, as the leader asks. Only live replicas of the partition may be in it (KAFKA-9672), and a new
// member must not have restarted since it caught up (KIP-903).
func (c *Controller) alterPartition(q request, req *wire.AlterPartitionRequest, out *node.Effects) {
	res := &wire.AlterPartitionResponse{Partition: req.Partition, Correlation: req.Correlation}
	p := c.image.Partition(req.Partition)
	restarted := func(n id.Node) bool {
		return (req.ISR &^ p.ISR).Has(n) && (c.replaced.Has(n) || req.JoiningEpoch != 0 && c.image.Broker(n).Incarnation != req.JoiningEpoch)
	}
	var records []record.Metadata
	switch {
	case p == nil:
		res.Code = wire.UnknownTopicOrPartition
	case q.from != p.Leader && !req.Withdraws || req.LeaderEpoch != p.LeaderEpoch:
		res.Code = wire.FencedLeaderEpoch
	case req.Withdraws:
		if next := *p; p.Eligible.Has(q.from) {
			next.Eligible = p.Eligible.Without(q.from)
			records = append(records, changed(&next, event.IsrChange))
		}
	case req.PartitionEpoch != p.PartitionEpoch:
		res.Code = wire.InvalidUpdateVersion
	case req.ISR&^(c.image.Live()&id.SetOf(p.Replicas...)&^p.Offline) != 0 || !req.ISR.Has(p.Leader),
		slices.ContainsFunc(p.Replicas, restarted):
		res.Code = wire.IneligibleReplica
		if c.spec.Config.FencesRefusedISR() { // the leader now gives the change up, so no copy of the request may succeed
			records = append(records, changed(p, event.IsrChange))
		}
	default:
		next := *p
		next.ISR, res.PartitionEpoch = req.ISR, p.PartitionEpoch
		if revised := c.revise(p, next, candidates{live: c.image.Live()}); revised != nil {
			res.PartitionEpoch = revised.PartitionEpoch
			records = append(records, revised)
		}
	}
	c.commit(q, records, res, out)
}

// reassign starts a reassignment. Until it completes, the partition has the requested replicas followed by those to remove.
// As in Kafka, a request that adds or removes nothing leaves that part of a running reassignment in force.
func (c *Controller) reassign(q request, req *wire.AlterPartitionReassignmentsRequest, out *node.Effects) {
	res := &wire.AlterPartitionReassignmentsResponse{Partition: req.Partition, Client: req.Client, Correlation: req.Correlation}
	p := c.image.Partition(req.Partition)
	if p == nil {
		res.Code = wire.UnknownTopicOrPartition
		c.commit(q, nil, res, out)
		return
	}
	current, target, next := id.SetOf(p.Replicas...), id.SetOf(req.Replicas...), *p
	next.Replicas = slices.Concat(req.Replicas, slices.DeleteFunc(slices.Sorted(slices.Values(p.Replicas)), target.Has))
	next.Adding, next.Removing = cmp.Or(target&^current, p.Adding), cmp.Or(current&^target, p.Removing)
	var records []record.Metadata
	if revised := c.revise(p, next, candidates{live: c.image.Live()}); revised != nil && (p.Eligible &^ current).Has(revised.Leader) {
		res.Code = wire.UnknownServerError // Kafka 4.4.0 fails to find the new leader's log directory in the old assignment
	} else if revised != nil {
		records = append(records, revised)
	}
	c.commit(q, records, res, out)
}

// bumpLeaderEpoch raises the leader epoch to at least the minimum; the leader stays. A repeat of a bump that is done is
// answered as done (section 5 of the design).
func (c *Controller) bumpLeaderEpoch(q request, req *wire.BumpLeaderEpochRequest, out *node.Effects) {
	res := &wire.BumpLeaderEpochResponse{Partition: req.Partition, Correlation: req.Correlation}
	p := c.image.Partition(req.Partition)
	var records []record.Metadata
	switch {
	case p == nil:
		res.Code = wire.UnknownTopicOrPartition
	case q.from != p.Leader:
		res.Code = wire.NotLeaderOrFollower
	case req.Minimum <= p.LeaderEpoch:
		res.LeaderEpoch = p.LeaderEpoch
	case c.spec.Config.FencesBumps() && req.LeaderEpoch != p.LeaderEpoch: // a stop may have chosen its epoch without knowing of this one
		res.Code = wire.FencedLeaderEpoch
	default:
		n := changed(p, event.EpochBump)
		n.LeaderEpoch = req.Minimum
		res.LeaderEpoch = n.LeaderEpoch
		records = append(records, n)
	}
	c.commit(q, records, res, out)
}
