package replica

import (
	"encoding/binary"
	"fmt"
	"slices"

	"mirrorsim/model/id"
)

// AppendState appends the replica's memory in a canonical form, correlations apart.
func (r *Replica) AppendState(dst []byte) []byte {
	word := func(v uint64) { dst = binary.LittleEndian.AppendUint64(dst, v) }
	dst = r.side.AppendState(r.Log.AppendState(dst))
	word(uint64(r.Role)<<8 | id.Bit64(r.awaitsJoiner)<<3 | id.Bit64(r.Failed)<<2 | id.Bit64(r.followsSource)<<1 | id.Bit64(r.mirrored))
	if r.Reg != nil {
		word(uint64(r.Reg.LeaderEpoch)<<32 | uint64(uint32(r.Reg.PartitionEpoch)))
	}
	word(uint64(r.epochStart))
	word(uint64(r.joiningEpoch))
	word(uint64(r.cuts)<<32 | uint64(r.heardCuts))
	word(uint64(r.pending))
	if r.stranded != nil {
		word(uint64(r.stranded.Offset))
		word(uint64(uint32(r.stranded.LastFetchedEpoch)))
	}
	for i := range r.followers {
		f := &r.followers[i]
		word(uint64(f.node) | id.Bit64(f.recent)<<8 | id.Bit64(f.withdrawing)<<9 | uint64(f.cut)<<16)
		word(uint64(f.start))
		word(uint64(f.end))
		word(uint64(uint32(f.lastEpoch)))
		word(uint64(f.leaderEnd))
		word(uint64(f.sentHW))
	}
	for _, w := range r.waiters {
		word(uint64(w.Kind)<<8 | uint64(w.To))
		word(uint64(w.End))
	}
	for _, d := range r.deletions {
		word(uint64(d.logStart)<<8 | uint64(d.from))
	}
	for _, p := range r.parked {
		word(uint64(p.from))
		word(uint64(p.req.FetchOffset))
		word(uint64(uint32(p.req.LastFetchedEpoch))<<32 | uint64(uint32(p.req.CurrentLeaderEpoch)))
	}
	word(uint64(len(r.readers)))
	for _, x := range r.readers {
		word(uint64(x.next)<<16 | uint64(x.client)<<8 | id.Bit64(x.held != nil))
	}
	return dst
}

// Waits says in words what waits on this replica.
func (r *Replica) Waits() (list []string) {
	for _, w := range r.waiters {
		list = append(list, fmt.Sprintf("the batch at %d waits for the high watermark (%d) to pass it", w.Base, r.Log.HighWatermark()))
	}
	if r.pending != 0 {
		list = append(list, "an ISR change waits for the controller")
	}
	if slices.ContainsFunc(r.readers, func(x reader) bool { return x.held != nil }) {
		list = append(list, "a read_committed fetch waits for the metadata log")
	}
	return list
}
