package timeline

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/wording"
)

// TopicOn is a topic on one cluster.
type TopicOn struct {
	Cluster id.Cluster
	Topic   id.Topic
}

// PartitionOn is a partition on one cluster.
type PartitionOn struct {
	Cluster   id.Cluster
	Partition id.Partition
}

// Replica is a partition on one broker.
type Replica struct {
	Broker    id.Node
	Partition id.Partition
}

// GroupOffset names the offset that a group has for a partition on one cluster.
type GroupOffset struct {
	Group     id.Node
	Cluster   id.Cluster
	Partition id.Partition
}

// ListTopics names the first few topics with their clusters.
func ListTopics(names *id.Names, topics []TopicOn) string {
	return wording.Few(topics, func(x TopicOn) string { return names.Cluster(x.Cluster) + "/" + names.Topic(x.Topic) })
}

// PartitionsOf returns the partitions that a topic has had on any cluster.
func PartitionsOf(l *ledger.Ledger, t id.Topic) (all []id.Partition) {
	for p := (id.Partition{Topic: t}); l.Seek(p) != nil; p.Index++ {
		all = append(all, p)
	}
	return all
}
