package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Writes has the produce requests to a partition on one cluster. A request is an [Op] in Pending from its call until it returns, and is
// then in Was.Op. A success with acks=all adds an [Ack], which stays until its batch is below every log start offset.
type Writes struct {
	Pending  []Op // oldest first
	Acked    []Ack
	ackedEnd int64 // the end of the highest append that was acknowledged with acks=all since the cluster last mirrored
	Timeouts timeouts

	decided []decision // by its transaction coordinator, and still open in the log; copied before it is changed
	commits []commit   // of transactions with batches in Acked; appended to or cut, never changed in place
}

// afterTopicDeletion returns the requests that can still get a response.
func (w *Writes) afterTopicDeletion() Writes { return Writes{Pending: w.Pending} }

// called adds a request. A client that has restarted many times reuses its operation numbers, and the earlier one died with its process.
func (w *Writes) called(o Op) {
	w.Pending = append(slices.DeleteFunc(w.Pending, func(earlier Op) bool { return earlier.id == o.id }), o)
}

// built keeps the records of a request, which no broker may ever append.
func (w *Writes) built(op uint32, b *record.Batch) {
	if i := w.find(op); i >= 0 {
		w.Pending[i].built = b
	}
}

// firstSent records the first attempt of the i-th request. floor is the lowest offset at which it can be appended, or -1 if that is
// unknown.
func (w *Writes) firstSent(i int, floor int64) {
	o := &w.Pending[i]
	if o.sent = true; floor >= 0 {
		o.Floor = floor
	}
}

// appended records that a broker has appended b, if b is of a pending request. Batches are told apart by their CRC, which covers the
// producer, the sequence and the records, and records are unique in a run.
func (w *Writes) appended(b *record.Batch, era int32, readOnly bool) {
	for i := range w.Pending {
		if o := &w.Pending[i]; o.Crc == b.CRC {
			k := o.appends % uint8(len(o.Stored))
			o.Stored[k], o.storedIn[k], o.readOnly = b, era, o.readOnly&^(1<<k)|id.Bit(readOnly)<<k
			o.appends++
			return
		}
	}
}

// returned removes the i-th request.
func (w *Writes) returned(i int) { w.Pending = slices.Delete(w.Pending, i, i+1) }

func (w *Writes) acknowledge(a Ack) { w.Acked = append(w.Acked, a) }

// raiseAckedEnd records that later writes must be appended at or after an offset.
func (w *Writes) raiseAckedEnd(end int64) { w.ackedEnd = max(w.ackedEnd, end) }

func (w *Writes) lowerAckedEnd(end int64) { w.ackedEnd = min(w.ackedEnd, end) }

// trimAck records that a log start offset has passed the acknowledged batch x. onPurpose is false if a mirror has only followed its source.
func (w *Writes) trimAck(x *committed.Batch, onPurpose bool) {
	a := w.ackOf(x)
	a.Trimmed, a.Deleted = true, a.Deleted || onPurpose
}

// loseAck records that x is lost, and returns its acknowledgement as ackOf does.
func (w *Writes) loseAck(x *committed.Batch) Ack {
	a := w.ackOf(x)
	a.Gone = true
	return *a
}

// transactionCommitted notes the last batch of a client's transaction. Its batches were acknowledged after the event previousEnd.
func (w *Writes) transactionCommitted(client id.Node, result typed.TransactionReturned, previousEnd uint64) {
	for i := len(w.Acked) - 1; i >= 0 && w.Acked[i].Index > previousEnd; i-- {
		a := &w.Acked[i]
		if a.Client == client && a.Batch.Transactional && a.Batch.ProducerID == result.ProducerID &&
			int32(a.Batch.ProducerEpoch) == result.ProducerEpoch {
			w.commits = append(w.commits, commit{producer: result.ProducerID, epoch: result.ProducerEpoch, last: a.Batch.Last})
			return
		}
	}
}

// forgetWrites drops what is below offset low, unless it is listed as lost.
func (w *Writes) forgetWrites(low int64, losses *Losses) {
	w.Acked = slices.DeleteFunc(w.Acked, func(a Ack) bool { return a.Trimmed && a.Batch.Last < low && !losses.Accounts(a.Batch) })
	w.commits = slices.DeleteFunc(slices.Clone(w.commits), func(x commit) bool { return x.last < low })
}

func (w *Writes) find(id uint32) int {
	return slices.IndexFunc(w.Pending, func(o Op) bool { return o.id == id })
}

// lowerFloors takes note that a leader's log ends at end: a batch that is under way may be appended there.
func (w *Writes) lowerFloors(end int64) {
	for i := range w.Pending {
		w.Pending[i].Floor = min(w.Pending[i].Floor, end)
	}
}

// ackOf returns the acknowledgement of x, or a stand-in for its commit.
func (w *Writes) ackOf(x *committed.Batch) *Ack {
	if i, found := slices.BinarySearchFunc(w.Acked, x.Acked, func(a Ack, index uint64) int { return cmp.Compare(a.Index, index) }); found {
		return &w.Acked[i]
	}
	return &Ack{Batch: x.Batch, Client: id.None, Index: x.Committed}
}

// decide takes note that the coordinator of the cluster commits the transaction of x, if it is open in log s there. The markers of one
// that has become a mirror's find nothing to append to, and the coordinator goes on. What has ended in the log is forgotten.
func (w *Writes) decide(s *Shadow, by *Coordinated) {
	if by.state != record.PrepareCommit || s == nil {
		return
	}
	w.decided = slices.DeleteFunc(slices.Clone(w.decided), func(d decision) bool {
		return !slices.ContainsFunc(s.Open, func(x Transaction) bool { return d == decision{x.producer, x.epoch} })
	})
	for i := range s.Open {
		if x := &s.Open[i]; x.producer == by.Producer && (by.Epoch-1 == x.epoch || by.Epoch == x.epoch) {
			w.decided = append(w.decided, decision{x.producer, x.epoch})
		}
	}
}

// unshare completes a copy of w.
func (w *Writes) unshare() {
	w.Pending, w.Acked, w.commits = slices.Clone(w.Pending), slices.Clone(w.Acked), slices.Clip(w.commits)
}

// appendState appends the eras of w as their distance from the present one.
func (w *Writes) appendState(dst []byte, era int32) []byte {
	dst = Words(dst, uint64(w.ackedEnd), uint64(len(w.Pending))<<32|uint64(len(w.Acked)), uint64(len(w.decided))<<32|uint64(len(w.commits)))
	for _, d := range w.decided {
		dst = Words(dst, uint64(d.producer), uint64(uint32(d.epoch)))
	}
	for _, x := range w.commits {
		dst = Words(dst, uint64(x.producer), uint64(uint32(x.epoch)), uint64(x.last))
	}
	for i := range w.Pending {
		o := &w.Pending[i]
		dst = Words(dst, uint64(o.id), uint64(o.Crc), uint64(o.Floor), uint64(o.Order), uint64(o.Fresh),
			uint64(era-o.Era), uint64(uint32(o.Epoch)), uint64(o.readOnly)<<16|id.Bit64(o.sent)<<1|uint64(o.appends)<<8)
		dst = append(dst, byte(o.Client), o.Acks)
		for k, b := range o.Stored {
			if b != nil {
				dst = Words(dst, uint64(k), uint64(b.Base), uint64(b.LeaderEpoch), uint64(era-o.storedIn[k]))
			}
		}
	}
	for i := range w.Acked {
		a := &w.Acked[i]
		dst = Words(dst, uint64(a.Batch.Base), uint64(a.Batch.CRC), uint64(era-a.Era), flagBits(a.Deleted, a.Trimmed, a.Gone))
		dst = Words(dst, uint64(a.Batch.LeaderEpoch), uint64(a.Client))
	}
	return dst
}
