package sourceleader

import (
	"cmp"
	"encoding/binary"

	"mirrorsim/model/id"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Tracker holds the newest source leader that the leader of one mirrored partition has heard of. The zero value knows of none, and a
// copy is independent. With source-leader=cached it stays zero.
type Tracker struct {
	known  bool
	leader id.Node
	term   term // of leader; it never decreases

	turn        uint8  // the index of the source broker that the last sync asked
	correlation uint32 // of every such request, because a response counts however late it is; 0 before the first
}

// term orders the leaders of a source partition. Leader epochs alone do not: a topic that a mirror creates again keeps its id, and
// its epochs can start again from 0.
type term struct {
	createdAt int64
	epoch     int32
}

func (t term) before(u term) bool {
	return cmp.Or(cmp.Compare(t.createdAt, u.createdAt), cmp.Compare(t.epoch, u.epoch)) < 0
}

// Sync asks the source who leads partition p of mirror x. It asks another broker each time, even if the last one has answered, because
// that may be the deposed leader. A lost request is not repeated before the next sync.
func (t *Tracker) Sync(x id.Mirror, p id.Partition, nextCorrelation func() uint32, env *replica.Env) {
	source := env.Image.Mirror(x)
	if !t.known || source == nil || len(source.Bootstrap) == 0 {
		return
	}
	t.turn = uint8((int(t.turn) + 1) % len(source.Bootstrap))
	if t.correlation == 0 {
		t.correlation = nextCorrelation()
	}
	env.Out.Send(source.Bootstrap[t.turn], &wire.MetadataRequest{Partition: p, Correlation: t.correlation})
}

// Synced reports whether res is a response to Sync, and if so takes note of its leader.
func (t *Tracker) Synced(x id.Mirror, res *wire.MetadataResponse, env *replica.Env) bool {
	if t.correlation == 0 || t.correlation != res.Correlation {
		return false
	}
	if source := env.Image.Mirror(x); source != nil && source.Source == res.Cluster && res.Code == wire.OK {
		t.Admit(res, env)
	}
	return true
}

// Admit takes note of the leader in a successful Metadata response, unless a newer one is known. It reports whether a fetcher may
// follow that leader.
func (t *Tracker) Admit(res *wire.MetadataResponse, env *replica.Env) bool {
	if !env.Config.SyncsSourceLeader() {
		return true
	}
	told := term{res.CreatedAt, res.LeaderEpoch}
	if t.known && told.before(t.term) {
		return false
	}
	t.known, t.leader, t.term = true, res.Leader, told
	return true
}

// Screen returns the fetch response to act on: res, or FENCED_LEADER_EPOCH if another broker has replaced its sender as the leader.
func (t *Tracker) Screen(from id.Node, res *wire.FetchResponse) *wire.FetchResponse {
	servedAsLeader := res.Code == wire.OK || res.Code == wire.OffsetOutOfRange
	if !t.known || from == t.leader || !servedAsLeader {
		return res
	}
	return &wire.FetchResponse{Partition: res.Partition, Code: wire.FencedLeaderEpoch, FetchOffset: res.FetchOffset,
		Correlation: res.Correlation}
}

// AppendState appends the tracker's state, without its correlation id.
func (t *Tracker) AppendState(dst []byte) []byte {
	dst = append(dst, byte(t.leader), t.turn, id.Bit(t.known)|id.Bit(t.correlation != 0)<<1)
	return binary.AppendVarint(binary.AppendVarint(dst, t.term.createdAt), int64(t.term.epoch))
}
