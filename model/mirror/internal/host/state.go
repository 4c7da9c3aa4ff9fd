package host

import (
	"encoding/binary"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/replica"
)

// Clone returns a deep copy. find returns the copy's replica of a partition.
func (s *Hosts) Clone(find func(id.Partition) *replica.Replica) Hosts {
	c := Hosts{list: slices.Clone(s.list), held: slices.Clone(s.held)}
	for i, h := range s.list {
		copied := new(*h)
		copied.replica, copied.machine = find(h.id), h.machine.Clone()
		copied.points, copied.commands = slices.Clone(h.points), slices.Clone(h.commands)
		copied.replies, copied.calls = slices.Clone(h.replies), slices.Clone(h.calls)
		c.list[i] = copied
	}
	return c
}

// AppendState appends everything that the hosts' future depends on, except correlation ids. A machine is opaque, so its inputs stand
// for its state. They also determine its commands and what the host has observed of them.
func (s *Hosts) AppendState(dst []byte) []byte {
	for _, h := range s.list {
		d := digest(h.inputs)
		d.ints(int64(h.id.Word()), int64(h.mirror), int64(h.heldAt), int64(len(h.points)), int64(len(h.commands)), int64(h.backOffs))
		d.ints(int64(h.source.leader), int64(h.source.leaderEpoch), int64(h.source.turn), int64(h.source.timeouts))
		d.ints(int64(h.source.noTopic), int64(h.source.noPartition), h.seen.sourceHW, h.seen.stop.resetEnd)
		d.bools(h.seen.stop.done[:]...)
		for i := range h.replies {
			d.input(&h.replies[i].Input)
		}
		for _, c := range h.calls {
			d.text(string(c.Kind))
			d.ints(int64(c.attempts), c.token, int64(c.acked))
			d.bools(c.inFlight, c.forSideLog)
			dst = c.pending.AppendState(dst)
		}
		dst = h.side.AppendState(binary.AppendUvarint(dst, uint64(d)))
		dst = h.source.newest.AppendState(dst)
	}
	for _, x := range s.held {
		dst = binary.AppendUvarint(dst, uint64(x.Word()))
	}
	return dst
}

func mixInput(inputs uint64, in *leader.Input) uint64 {
	d := digest(inputs)
	d.input(in)
	return uint64(d)
}

// digest is a running hash.
type digest uint64

func (d *digest) ints(values ...int64) {
	for _, v := range values {
		*d = digest(event.Mix(uint64(*d), uint64(v)))
	}
}

func (d *digest) bools(values ...bool) {
	var word int64
	for _, v := range values {
		word = word<<1 | int64(id.Bit(v))
	}
	d.ints(word)
}

func (d *digest) text(s string) {
	word := int64(len(s))
	for i := range len(s) {
		word = word*131 + int64(s[i])
	}
	d.ints(word)
}

// input covers every field but Config, which is the same for all machines of a partition on one broker.
func (d *digest) input(in *leader.Input) {
	d.text(string(in.Kind))
	d.view(&in.View)
	d.ints(int64(in.LMERun), int64(in.SourceEpoch), int64(in.SourceNumber))
	d.bools(in.Removed, in.Rejected, in.Record != nil, in.LME != nil, in.Fetched != nil)
	d.text(string(in.Error))
	d.text(string(in.Failure))
	if r := in.Record; r != nil {
		d.text(string(r.State))
		d.text(string(r.Previous))
		d.text(string(r.Reason))
		d.ints(int64(r.LeaderEpoch), int64(r.StateEpoch), int64(r.Run), int64(r.SourceEpoch), r.SourceCreatedAt)
		d.ints(int64(r.Attempts), int64(r.Recovery))
		d.bools(r.Aligned, r.Intact)
	}
	if in.LME != nil {
		d.ints(int64(in.LME.Epoch), in.LME.Offset)
	}
	if f := in.Fetched; f != nil {
		d.ints(f.LogStart, f.LogEnd, f.CreatedAt)
		d.bools(f.OutOfRange, f.Diverging != nil)
		d.batches(f.Batches)
		if f.Diverging != nil {
			d.ints(int64(f.Diverging.Epoch), f.Diverging.End)
		}
	}
}

func (d *digest) view(v *leader.View) {
	r := v.Replication
	d.text(string(v.Desired))
	d.ints(int64(v.LeaderEpoch), int64(v.Recovery), v.Log.Start, v.Log.End, v.LastStable, int64(len(v.Log.Epochs)), int64(len(v.Open)))
	d.bools(v.Unclean, v.Tiered, r.Committed, r.MinISR, r.ISRFetched, r.ISRTruncated, r.AllTruncated)
	for _, e := range v.Log.Epochs {
		d.ints(int64(e.Epoch), e.Start)
	}
	for _, t := range v.Open {
		d.ints(t.ProducerID, int64(t.ProducerEpoch), int64(t.CoordinatorEpoch), t.Start)
	}
	d.batches(v.Tail)
}

func (d *digest) batches(list []kip1279.Batch) {
	d.ints(int64(len(list)))
	for i := range list {
		b := &list[i]
		d.text(string(b.Type))
		d.ints(b.Base, b.Last, int64(b.LeaderEpoch), b.ProducerID, int64(b.ProducerEpoch), int64(b.BaseSequence), int64(b.CoordinatorEpoch))
		d.bools(b.Transactional)
	}
}
