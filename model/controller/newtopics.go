package controller

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// createTopics creates topics with the replicas that the request names, those on live brokers in sync; the first of these
// leads.
func (c *Controller) createTopics(q request, req *wire.CreateTopicsRequest, out *node.Effects) {
	res := &wire.CreateTopicsResponse{Client: req.Client, Correlation: req.Correlation}
	var records []record.Metadata
	taken := map[string]bool{}
	for _, t := range req.Topics {
		var list []record.Metadata
		code := wire.TopicAlreadyExists
		if !taken[t.Record.Name] && c.image.Topic(t.Record.Topic) == nil && c.image.TopicNamed(t.Record.Name) == nil {
			list, code = c.newTopic(t)
		}
		taken[t.Record.Name] = true
		res.Results = append(res.Results, wire.TopicResult{Topic: t.Record.Topic, Code: code})
		records = append(records, list...)
	}
	c.commit(q, records, res, out)
}

// newTopic are the records of a topic with its first registrations.
func (c *Controller) newTopic(t wire.NewTopic) ([]record.Metadata, wire.Code) {
	list := []record.Metadata{t.Record}
	for _, config := range t.Configs {
		list = append(list, &config)
	}
	for i, replicas := range c.assignment(t) {
		isr := id.SetOf(replicas...) & c.image.Live()
		if isr == 0 {
			return nil, wire.LeaderNotAvailable
		}
		list = append(list, &record.PartitionRecord{Partition: id.Partition{Topic: t.Record.Topic, Index: uint16(i)}, Replicas: replicas,
			ISR: isr, Leader: first(replicas, isr), Cause: uint8(event.PartitionCreated)})
	}
	return list, wire.OK
}

// assignment returns the replicas of each partition of a new topic.
func (c *Controller) assignment(t wire.NewTopic) [][]id.Node {
	if len(t.Replicas) > 0 {
		return t.Replicas
	}
	placed := make([][]id.Node, t.Record.Partitions)
	for index := range t.Record.Partitions {
		placed[index] = c.place(index, t.ReplicationFactor)
	}
	return placed
}

// place returns the replicas of a new partition. Like Kafka's StripedReplicaPlacer, it takes fenced brokers only if too few are live.
func (c *Controller) place(index uint16, factor int) []id.Node {
	live, fenced := nodesOf(c.image.Live()), nodesOf(c.image.Fenced())
	return append(inTurn(live, index, factor), inTurn(fenced, index, factor-len(live))...)
}
