package lifecycle

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// loadDelay is the time from an election to the replay.
const loadDelay = id.Millisecond

// Shard is the loading state of one partition. A coordinator embeds it in its own shard type.
type Shard struct {
	Partition id.Partition
	Replayed  bool  // the log has been read from its start
	Loaded    bool  // requests are served
	goal      int64 // the log end offset at the election
}

func (s *Shard) base() *Shard { return s }

// Replay passes every batch of the partition's log to apply.
func (s *Shard) Replay(r *replica.Replica, apply func(*record.Batch)) {
	s.Replayed = true
	r.Log.Replay(apply)
}

// FinishLoad marks a replayed shard as loaded if the high watermark allows it. It returns true once per election.
func (s *Shard) FinishLoad(r *replica.Replica) bool {
	if s.Loaded || !s.Replayed || r.Log.HighWatermark() < s.goal {
		return false
	}
	s.Loaded = true
	return true
}

// AppendState appends the loading state for fingerprints.
func (s *Shard) AppendState(dst []byte) []byte {
	return append(binary.LittleEndian.AppendUint32(dst, s.Partition.Word()), id.Bit(s.Replayed), id.Bit(s.Loaded))
}

// Shards holds a coordinator's shards, ordered by partition. S is a pointer to a struct that embeds Shard.
type Shards[S interface{ base() *Shard }] []S

// search returns the index that p has or would have.
func (all Shards[S]) search(p id.Partition) (int, bool) {
	for i, s := range all {
		if at := s.base().Partition; !at.Less(p) {
			return i, at == p
		}
	}
	return len(all), false
}

// Find returns the shard of p, or nil.
func (all Shards[S]) Find(p id.Partition) (s S) {
	if i, ok := all.search(p); ok {
		s = all[i]
	}
	return s
}

// Serving returns the shard of p, or nil, and the code for a request: OK, NotCoordinator or CoordinatorLoadInProgress.
func (all Shards[S]) Serving(p id.Partition) (s S, code wire.Code) {
	i, ok := all.search(p)
	switch {
	case !ok:
		return s, wire.NotCoordinator
	case !all[i].base().Loaded:
		return all[i], wire.CoordinatorLoadInProgress
	}
	return all[i], wire.OK
}

// Elect adds s as the shard of r's partition and arms its load timer. The caller has resigned any earlier shard of it.
func (all *Shards[S]) Elect(s S, r *replica.Replica, loadTimer uint8, out *node.Effects) {
	*s.base() = Shard{Partition: r.ID(), goal: r.Log.End()}
	i, _ := all.search(r.ID())
	*all = slices.Insert(*all, i, s)
	out.Arm(node.Timer{Kind: loadTimer, Partition: r.ID()}, loadDelay, loadDelay)
}

// Resign removes the shard of p and cancels its load timer. It returns the shard, or nil, so that the caller can fail
// the pending requests.
func (all *Shards[S]) Resign(p id.Partition, loadTimer uint8, out *node.Effects) (s S) {
	if i, ok := all.search(p); ok {
		s = (*all)[i]
		*all = slices.Delete(*all, i, i+1)
		out.Cancel(node.Timer{Kind: loadTimer, Partition: p})
	}
	return s
}

// Clone copies each shard with clone.
func (all Shards[S]) Clone(clone func(S) S) Shards[S] {
	copies := make(Shards[S], len(all))
	for i, s := range all {
		copies[i] = clone(s)
	}
	return copies
}
