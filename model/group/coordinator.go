package group

import (
	"encoding/binary"
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/internal/lifecycle"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// The timers of groups; the broker passes them on. Kinds 28 to 31 are this package's.
const (
	TimerLoad    uint8 = iota + 28 // a coordinator is about to replay its partition of __consumer_offsets
	TimerSweep                     // offsets that are to be removed are still there
	TimerSession                   // no heartbeat of the member of group Peer has come for session.timeout.ms
)

// Coordinator is the part of a broker that coordinates the groups which the partitions of __consumer_offsets that it leads
// stand for.
type Coordinator struct {
	node.Heard // of the clients that ask it
	shards     lifecycle.Shards[*shard]
}

// route finds the shard of a group and whether this broker may answer.
func (c *Coordinator) route(g record.Group, env *replica.Env) (*shard, wire.Code) {
	at, ok := env.Image.GroupsOf(g)
	if !ok {
		return nil, wire.NotCoordinator
	}
	return c.shards.Serving(at)
}

// List are the groups that this broker coordinates, by partition of __consumer_offsets; those of one that loads are missing.
func (c *Coordinator) List() (list []record.Group) {
	for _, s := range c.shards {
		for i := range s.groups {
			if s.Loaded && s.groups[i].exists() {
				list = append(list, s.groups[i].id)
			}
		}
	}
	return list
}

// exists tells whether the group has ever had a member, or has an offset.
func (g *group) exists() bool {
	return g.generation > 0 || slices.ContainsFunc(g.offsets, func(o offset) bool { return o.newest.exists() })
}

// Clone is a deep copy; requests and records are shared.
func (c *Coordinator) Clone() Coordinator {
	return Coordinator{shards: c.shards.Clone((*shard).clone), Heard: c.Heard.Clone()}
}

// AppendState appends what is not derived from the log: how far each shard has loaded, what members read, who waits to join, and
// whom it owes an answer.
func (c *Coordinator) AppendState(dst []byte) []byte {
	for _, s := range c.shards {
		dst = append(s.AppendState(dst), id.Bit(s.stale), byte(len(s.pending)))
		for i := range s.groups {
			dst = binary.AppendUvarint(s.groups[i].reads.appendState(dst), uint64(s.groups[i].successor))
		}
		for _, w := range s.pending {
			dst = append(dst, byte(w.reply.to))
			dst = binary.LittleEndian.AppendUint64(dst, uint64(w.end))
		}
	}
	return dst
}

// Waits says which shards are still loading, and which have records that are not below the high watermark.
func (c *Coordinator) Waits(yield func(string) bool) bool {
	for _, s := range c.shards {
		what := ""
		switch {
		case !s.Loaded:
			what = fmt.Sprintf("the coordinator of __consumer_offsets-%d is loading", s.Partition.Index)
		case len(s.pending) > 0:
			what = fmt.Sprintf("__consumer_offsets-%d waits for %d writes", s.Partition.Index, len(s.pending))
		}
		if what != "" && !yield(what) {
			return false
		}
	}
	return true
}
