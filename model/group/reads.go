package group

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
)

// reads are the partitions that a group's member reads: those of which it has fetched the committed offset since it joined,
// which it does before it reads any. They are not stored: of a member that an earlier coordinator had they are not known, and it
// may read any partition, until it joins again.
type reads struct {
	known      bool
	partitions []readOf // in the order in which they were fetched
}

// readOf is one of them, and where the metadata log had created its topic then; notCreated where it had not.
type readOf struct {
	partition id.Partition
	createdAt int64
}

const (
	notCreated int64 = -1 // the member reads the next topic that gets the id
	removed    int64 = -2 // the member may have read a topic that has been deleted
)

// reading notes that a member fetches the committed offset of a partition; member is 0 for who is not in the group.
func (g *group) reading(member uint32, p id.Partition, env *replica.Env) {
	if member == 0 || member != g.member {
		return
	}
	x := readOf{p, notCreated}
	if t := env.Image.Topic(p.Topic); t != nil {
		x.createdAt = t.CreatedAt
	} else if env.Image.EarlierEpoch(p.Topic) >= 0 { // a broker that has missed the deletion may still serve the old topic
		x.createdAt = removed
	}
	if i := g.reads.index(p); i >= 0 {
		g.reads.partitions[i] = x
		return
	}
	g.reads.partitions = append(g.reads.partitions, x)
}

func (r *reads) index(p id.Partition) int {
	return slices.IndexFunc(r.partitions, func(x readOf) bool { return x.partition == p })
}

// may tells whether the member may read the partition.
func (r *reads) may(p id.Partition) bool {
	return !r.known || r.index(p) >= 0
}

// another tells whether the member's position of the partition is of another topic than the one that was created there.
func (r *reads) another(p id.Partition, createdAt int64) bool {
	i := r.index(p)
	return i >= 0 && r.partitions[i].createdAt != createdAt && r.partitions[i].createdAt != notCreated
}

// TopicRemoved invalidates the positions of the members that began to read a topic before it existed. The others are told apart by the
// topic's creation.
func (c *Coordinator) TopicRemoved(t id.Topic) {
	for _, s := range c.shards {
		for i := range s.groups {
			s.groups[i].reads.topicRemoved(t)
		}
	}
}

func (r *reads) topicRemoved(t id.Topic) {
	for i, x := range r.partitions {
		if x.partition.Topic == t && x.createdAt == notCreated {
			r.partitions[i].createdAt = removed
		}
	}
}

func (r *reads) appendState(dst []byte) []byte {
	dst = append(dst, id.Bit(r.known), byte(len(r.partitions)))
	for _, x := range r.partitions {
		dst = binary.LittleEndian.AppendUint32(dst, x.partition.Word())
		dst = binary.LittleEndian.AppendUint64(dst, uint64(x.createdAt))
	}
	return dst
}
