package controller

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// changed is a copy of a registration with the next partition epoch, to be altered before it is appended.
func changed(p *record.PartitionRecord, cause event.ChangeCause) *record.PartitionRecord {
	c := *p
	c.PartitionEpoch++
	c.Cause = uint8(cause)
	return &c
}

// first is the first of the replicas, in assignment order, that is in s.
func first(replicas []id.Node, s id.Set) id.Node {
	for _, n := range replicas {
		if s.Has(n) {
			return n
		}
	}
	return id.None
}

// fence takes a broker out of every ISR, and elects other leaders for the partitions that it led.
func (c *Controller) fence(n id.Node) []record.Metadata {
	b := c.image.Broker(n)
	if b == nil || b.Fenced {
		return nil
	}
	fenced := []record.Metadata{&record.BrokerRecord{Broker: n, Incarnation: b.Incarnation, Fenced: true}}
	return c.reviseAll(fenced, candidates{live: c.image.Live().Without(n)}, func(p *record.PartitionRecord) { p.ISR = p.ISR.Without(n) })
}

// reviseAll applies change to every registration, and appends those that differ afterwards. As in Kafka, it leaves a partition alone
// if change does not alter it, it has a leader, and none of its eligible replicas has restarted.
func (c *Controller) reviseAll(records []record.Metadata, from candidates, change func(*record.PartitionRecord)) []record.Metadata {
	var next record.PartitionRecord
	for _, p := range c.image.Partitions {
		next = *p
		if change(&next); sameMembers(p, &next) && p.Leader != id.None && p.Eligible&from.restarted == 0 {
			continue
		}
		if revised := c.revise(p, next, from); revised != nil {
			records = append(records, revised)
		}
	}
	return records
}

// brokerHeartbeat registers an incarnation, unfences a broker that has caught up with its registration, and keeps its
// session. A new incarnation is refused while the old one's session lasts, even after a clean shutdown. A broker that wants to shut
// down is fenced at once; Kafka first waits until the other brokers have seen the new leaders.
func (c *Controller) brokerHeartbeat(q request, req *wire.BrokerHeartbeatRequest, out *node.Effects) {
	res := &wire.BrokerHeartbeatResponse{Correlation: req.Correlation}
	b := c.image.Broker(q.from)
	var records []record.Metadata
	switch {
	case b != nil && req.Incarnation > b.Incarnation && c.sessions.Has(q.from):
		res.Code = wire.DuplicateBrokerRegistration
	case b == nil || req.Incarnation > b.Incarnation:
		res.Fenced = true
		records = append(records, &record.BrokerRecord{Broker: q.from, Incarnation: req.Incarnation, Fenced: true})
		records = append(records, c.register(q.from, req)...)
	case req.Incarnation < b.Incarnation:
		res.Code = wire.StaleBrokerEpoch
	case req.WantShutDown:
		res.Fenced, res.ShouldShutDown = true, true
		records = c.fence(q.from)
	case b.Fenced && req.MetadataOffset > b.RegisteredAt:
		records = c.unfence(q.from, b.Incarnation)
	default:
		res.Fenced = b.Fenced
		records = c.failed(q.from, req.Offline)
	}
	c.replaced = c.replaced.Without(q.from)
	if res.Code == wire.DuplicateBrokerRegistration && c.spec.Config.FencesRefusedISR() {
		c.replaced = c.replaced.With(q.from)
	}
	if b != nil && req.Incarnation == b.Incarnation {
		c.renewSession(q.from, 0, out)
	}
	c.commit(q, records, res, out)
}

// register takes a restarted broker out of every ISR. Unless it had shut down cleanly, it is no longer eligible either.
func (c *Controller) register(n id.Node, req *wire.BrokerHeartbeatRequest) []record.Metadata {
	from := candidates{live: c.image.Live().Without(n)}
	if !req.CleanShutdown {
		from.restarted = id.SetOf(n)
	}
	return c.reviseAll(nil, from, func(p *record.PartitionRecord) {
		if p.ISR, p.Offline = p.ISR.Without(n), p.Offline.Without(n); slices.Contains(req.Offline, p.Partition) {
			p.Offline = p.Offline.With(n)
		}
	})
}

// failed takes a broker out of the partitions of which it says that its replica has gone offline; what it led there is
// elected anew (KIP-858).
func (c *Controller) failed(n id.Node, offline []id.Partition) []record.Metadata {
	if len(offline) == 0 {
		return nil
	}
	return c.reviseAll(nil, candidates{live: c.image.Live()}, func(p *record.PartitionRecord) {
		if slices.Contains(p.Replicas, n) && slices.Contains(offline, p.Partition) {
			p.ISR, p.Offline = p.ISR.Without(n), p.Offline.With(n)
		}
	})
}

// unfence takes a broker in again; what has no leader and can be led by it is elected.
func (c *Controller) unfence(n id.Node, incarnation uint32) []record.Metadata {
	unfenced := []record.Metadata{&record.BrokerRecord{Broker: n, Incarnation: incarnation}}
	return c.reviseAll(unfenced, candidates{live: c.image.Live().With(n)}, func(*record.PartitionRecord) {})
}

// electLeaders moves a leadership by command: clean to the next live ISR member in assignment order, unclean to the first
// live replica that is not the leader, which then is the whole ISR.
func (c *Controller) electLeaders(q request, req *wire.ElectLeadersRequest, out *node.Effects) {
	res := &wire.ElectLeadersResponse{Partition: req.Partition, Leader: id.None, Client: req.Client, Correlation: req.Correlation}
	p := c.image.Partition(req.Partition)
	if p == nil {
		res.Code = wire.UnknownTopicOrPartition
		c.commit(q, nil, res, out)
		return
	}
	able := c.image.Live() & id.SetOf(p.Replicas...) &^ p.Offline
	if !req.Unclean {
		able &= p.ISR
	}
	target := req.Target
	switch {
	case target != id.None:
	case req.Unclean:
		target = first(p.Replicas, able.Without(p.Leader))
	default:
		target = after(p.Replicas, p.Leader, able)
	}
	if target == p.Leader || !able.Has(target) {
		res.Code, res.Leader, res.LeaderEpoch = wire.EligibleLeadersNotAvailable, p.Leader, p.LeaderEpoch
		if target == p.Leader && target != id.None {
			res.Code = wire.ElectionNotNeeded
		}
		c.commit(q, nil, res, out)
		return
	}
	n := changed(p, event.CleanElection)
	if req.Unclean {
		n.Cause = uint8(event.UncleanElection)
		electUnclean(n, target)
	}
	n.Leader = target
	n.LeaderEpoch++
	res.Leader, res.LeaderEpoch = n.Leader, n.LeaderEpoch
	c.commit(q, []record.Metadata{n}, res, out)
}

// after is the first replica behind n in assignment order, going round, that is in s and is not n.
func after(replicas []id.Node, n id.Node, s id.Set) id.Node {
	at := slices.Index(replicas, n) + 1
	for i := range replicas {
		if r := replicas[(at+i)%len(replicas)]; r != n && s.Has(r) {
			return r
		}
	}
	return id.None
}
