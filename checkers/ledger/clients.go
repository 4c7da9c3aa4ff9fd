package ledger

import (
	"slices"

	"mirrorsim/model/id"
)

// Clients follows the requests of producers, consumers and admin clients.
//
// A produce request is an [Op] in Writes.Pending from its call until it returns, and is then in Was.Op. A success with acks=all adds an
// [Ack] to the partition's [CommittedLog]. For a consumer, Clients keeps its position and the state of the log that last responded to it.
// A read can be compared with that log only if Was.Judgeable is true.
type Clients struct {
	ledger *Ledger

	ByNode []*client // by node; nil for a node that is no client
}

// unshare completes a copy of cs.
func (cs *Clients) unshare() {
	cs.ByNode = slices.Clone(cs.ByNode)
	for n, k := range cs.ByNode {
		if k != nil {
			u := *k
			u.admin, u.reads = slices.Clone(k.admin), slices.Clone(k.reads)
			u.readsBySlot = k.readsBySlot.clone()
			u.polled = slices.Clip(k.polled)
			cs.ByNode[n] = &u
		}
	}
}

func (cs *Clients) appendState(dst []byte, l *Ledger) []byte {
	for _, k := range cs.ByNode {
		dst = k.appendState(l, dst)
	}
	return dst
}

func (k *client) appendState(l *Ledger, dst []byte) []byte {
	if k == nil {
		return append(dst, 0)
	}
	dst = Words(append(dst, 1, id.Bit(k.group)), uint64(k.Called-k.Returned))
	if k.Last != nil {
		dst = Words(dst, uint64(k.Last.Code), uint64(k.Last.Base))
	}
	for _, r := range k.admin {
		dst = Words(dst, uint64(r.Op), uint64(r.waits), uint64(r.Code))
	}
	for _, r := range k.reads {
		dst = Words(dst, uint64(l.Parts[r.slot].ID.Word()), uint64(r.cluster), uint64(r.next),
			uint64(r.server), uint64(r.offset), uint64(r.high), uint64(r.stable), uint64(id.Bit(r.committed)|id.Bit(r.given)<<1|id.Bit(r.left)<<2))
		dst = append(dst, id.Bit(l.Parts[r.slot].cutSince(r.server, r.cuts)))
	}
	return Words(dst, uint64(len(k.admin)), uint64(len(k.reads)), uint64(k.recordsRead))
}
