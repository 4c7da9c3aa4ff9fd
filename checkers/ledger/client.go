package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Op is a produce that has not returned.
type Op struct {
	id       uint32
	Client   id.Node
	Producer int64
	Epoch    int32 // of the producer
	Sequence int32
	Crc      uint32
	built    *record.Batch // as the producer built it; nil if the history does not say
	Acks     uint8
	sent     bool
	readOnly uint8 // by place in stored: it was appended after PREPARING of a run was committed
	Era      int32 // of the cluster when it was called
	Called   uint64
	Floor    int64 // the lowest end of a leader's log since it was first sent; -1 until then
	Order    int64 // what the real-time order demands: the end of the highest append acknowledged before the call
	Fresh    int64 // the reset that it is a fresh start after; -1 if it is none
	// The batch as brokers of the cluster appended it, the last four times. Retries that a failed leader had taken may
	// leave several.
	Stored   [4]*record.Batch
	storedIn [4]int32 // the era of the cluster then, by place in stored
	appends  uint8
}

// Ack is an append that was acknowledged with acks=all.
type Ack struct {
	Batch  *record.Batch // as it was appended at the acknowledged offset
	Client id.Node
	Index  uint64 // of ProduceReturned
	Era    int32  // of the cluster when it was appended
	Gone   bool   // excused or reported already
	// Trimmed: the log start offset of some replica has passed it. Deleted: on a writable cluster.
	Trimmed, Deleted bool
}

// client is what is known of a client node.
type client struct {
	Called, Returned int
	group            bool       // it is the member of a group
	ended            uint64     // index of the event that told of its last transaction's end
	admin            []OpResult // under way
	reads            []readState
	readsBySlot      slotIndex
	recordsRead      int64           // data records, over all partitions and clusters
	polled           []*record.Batch // what a consumer gets with its next ConsumerRead
	Last             *OpResult       // the newest result, or nil; replaced, never changed in place
}

// readState is one consumer's reading of one partition.
type readState struct {
	slot    int32
	cluster id.Cluster
	next    int64 // the position; -1 if it is not known
	server  id.Node
	offset  int64  // the fetch that was answered last
	cuts    uint64 // how often the serving log had been cut then
	high    int64  // its high watermark then
	stable  int64  // its last stable offset then

	committed bool // isolation.level=read_committed
	given     bool // it has told the application of an error, and reads no more
	left      bool // it has left its group there, or has crashed
}

// OpResult is one operation of a client.
type OpResult struct {
	Op    uint32
	Code  uint8 // the error code; of an admin request the first that is not NONE
	Base  int64 // of a produce
	waits int
}

func (cs *Clients) add(n id.Node) *client {
	if cs.ByNode[n] == nil {
		cs.ByNode[n] = &client{}
	}
	return cs.ByNode[n]
}

func (k *client) read(slot int32, c id.Cluster) *readState {
	for i := range k.readsBySlot.of(slot) {
		if k.reads[i].cluster == c {
			return &k.reads[i]
		}
	}
	k.reads = append(k.reads, readState{slot: slot, cluster: c, next: -1, server: id.None})
	k.readsBySlot.add(slot)
	return &k.reads[len(k.reads)-1]
}

// finish counts and keeps a result.
func (k *client) finish(r OpResult) {
	k.Returned++
	k.Last = &r
}

// TookReadOnly tells whether o was appended at offset base after PREPARING was committed, and not after STOPPED too: what a
// deposed leader appended meanwhile says nothing about a repeat that is appended elsewhere once the topic is writable.
func (o *Op) TookReadOnly(base int64) bool {
	took := false
	for k, b := range o.Stored {
		if b != nil && b.Base == base {
			if took = o.readOnly>>k&1 != 0; !took {
				return false
			}
		}
	}
	return took
}

// StoredAt is the batch of o that was appended at offset base, and the era of the cluster then; nil if there is none. Two leaders
// may have appended it there, in epochs of their own, when the later one had not heard of it: then it is the one that stands in the
// log of the present leader s, or else the newest.
func (o *Op) StoredAt(base int64, s *Shadow) (found *record.Batch, era int32) {
	return o.storedAt(base, func(b *record.Batch) uint8 { return id.Bit(s != nil && s.Holds(b)) })
}

// storedAt returns the copy at base with the highest rank: the oldest one of those, or the newest if all rank 0.
func (o *Op) storedAt(base int64, rank func(*record.Batch) uint8) (found *record.Batch, era int32) {
	var best uint8
	for i := range o.Stored {
		k := (int(o.appends) + i) % len(o.Stored)
		b := o.Stored[k]
		if b == nil || b.Base != base {
			continue
		}
		if r := rank(b); r > best || best == 0 {
			found, era, best = b, o.storedIn[k], r
		}
	}
	return found, era
}

// foldClient applies an event of a producer or consumer, which is e.Node. A group is named by the node of its only member.
func (cs *Clients) foldClient(e *event.Event) {
	l := cs.ledger
	if !l.inTopology(e) {
		return
	}
	switch e.Kind {
	case event.ProduceCalled:
		cs.foldProduceCalled(e)
	case event.ProduceSent:
		cs.foldProduceSent(typed.AsProduceSent(e))
	case event.ProduceReturned:
		cs.foldProduceReturned(e)
	case event.TransactionCalled, event.GroupCalled:
		cs.add(e.Node).Called++
	case event.TransactionReturned:
		l.Records.foldTransactionReturned(e)
	case event.ConsumerAssigned:
		cs.foldConsumerAssigned(e.Node, typed.AsConsumerAssigned(e))
	case event.ConsumerMoved:
		cs.foldConsumerMoved(e.Node, typed.AsConsumerMoved(e))
	case event.ConsumerRead:
		cs.foldConsumerRead(e.Node, typed.AsConsumerRead(e))
		cs.add(e.Node).polled = nil
	case event.GroupJoined:
		cs.add(e.Node).group = true
	case event.OffsetFetched:
		l.Groups.foldOffsetFetched(e.Node, typed.AsOffsetFetched(e))
	case event.GroupReturned:
		cs.add(e.Node).groupReturned(typed.AsGroupReturned(e))
	}
}

// foldProduceCalled adds a produce to the pending operations of its partition.
func (cs *Clients) foldProduceCalled(e *event.Event) {
	call := typed.AsProduceCalled(e)
	cs.add(e.Node).Called++
	pt := cs.ledger.addPart(call.Partition)
	cp := pt.In[call.Cluster]
	o := Op{
		id:       call.Op,
		Client:   e.Node,
		Producer: call.ProducerID,
		Epoch:    call.ProducerEpoch,
		Sequence: call.BaseSequence,
		Crc:      call.CRC,
		Acks:     uint8(call.Acks),
		Era:      cp.Era,
		Called:   e.Index,
		Floor:    -1,
		Order:    cp.ackedEnd,
		Fresh:    -1,
	}
	startsSequence := call.ProducerID >= 0 && call.BaseSequence == 0
	if s := cs.ledger.Logs.OfLeader(pt, call.Cluster); s != nil && startsSequence && !cp.Mirrored {
		o.Fresh = s.Reset
	}
	cp.called(o)
}

// foldProduceSent notes the log end at the moment of the first send. A broker that was deposed and does not know it may
// answer acks=1, so the floor is the lowest end among all that believe to lead. After a retry, Was.Op is its operation. After a first
// attempt, Was.Op has no stored batch.
func (cs *Clients) foldProduceSent(attempt typed.ProduceSent) {
	l := cs.ledger
	pt := l.addPart(attempt.Partition)
	cp := pt.In[attempt.Cluster]
	i := cp.find(attempt.Op)
	if i < 0 {
		return
	}
	if cp.Pending[i].sent {
		l.Was.Op = cp.Pending[i]
		return
	}
	floor := int64(-1)
	if s := l.Logs.OfLeader(pt, attempt.Cluster); s != nil {
		floor = s.End
	}
	for n, x := range pt.Replicas {
		if x != nil && x.Role == Leading && l.Metadata.Nodes[n].Cluster == attempt.Cluster {
			floor = min(floor, x.End)
		}
	}
	cp.firstSent(i, floor)
}

// foldProduceReturned closes a pending produce. A success with acks=all marks its batch as acknowledged.
func (cs *Clients) foldProduceReturned(e *event.Event) {
	l := cs.ledger
	result := typed.AsProduceReturned(e)
	cs.add(e.Node).finish(OpResult{Op: result.Op, Code: uint8(result.Code), Base: result.BaseOffset})
	pt := l.addPart(result.Partition)
	cp := pt.In[result.Cluster]
	i := cp.find(result.Op)
	l.Was.Closed = i >= 0
	if i < 0 {
		return
	}
	l.Was.Op = cp.Pending[i]
	o := &l.Was.Op
	cp.Timeouts.fold(o, result.Code, e, l.Metadata.LastChange)
	// A retry can leave copies of a batch at one offset on two leaders. The acknowledgement is for a committed copy, even one that
	// an unclean election has just removed, and preferably for one that is still there.
	rank := func(b *record.Batch) uint8 {
		x := cp.History.Find(b)
		if x == nil {
			return 0
		}
		return id.Bit(x.Committed > 0)<<1 | id.Bit(x.Held || x.Expired && x.Committed > 0)
	}
	b, era := o.storedAt(result.BaseOffset, rank)
	if result.Code == wire.OK {
		l.Records.bookkeeper(pt).acknowledged(result.Cluster, o, result.BaseOffset, e)
	}
	if result.Code == wire.OK && int8(o.Acks) == wire.AcksAll && b != nil {
		l.Histories.track(pt, result.Cluster, e).acknowledged(b, era)
	}
	cp.returned(i)
}

// foldConsumerAssigned starts a consumer on a partition, with an unknown position.
func (cs *Clients) foldConsumerAssigned(consumer id.Node, assigned typed.ConsumerAssigned) {
	l := cs.ledger
	r := cs.add(consumer).read(l.addPart(assigned.Partition).Slot, assigned.Cluster)
	r.next = -1
	r.given, r.left = false, false
	l.Groups.foldGroupAssigned(consumer, l.addPart(assigned.Partition))
}

// foldConsumerMoved sets a consumer's position. With an error code, the consumer has stopped reading.
func (cs *Clients) foldConsumerMoved(consumer id.Node, moved typed.ConsumerMoved) {
	r := cs.add(consumer).read(cs.ledger.addPart(moved.Partition).Slot, moved.Cluster)
	r.next = moved.Position
	r.committed = moved.ReadCommitted
	r.given = moved.Code != wire.OK
	r.left = false
	cs.ledger.Groups.foldReaderMoved(consumer, moved)
}

// foldConsumerRead advances a consumer's position and counts the records that it got. It walks the serving broker's log over the offsets
// read, to compute the digest that the read should have. That is reliable only if the log was not truncated while the response was in
// flight, which Was.Judgeable says. Under read_committed, the batches that the application should not get are left out.
func (cs *Clients) foldConsumerRead(consumer id.Node, read typed.ConsumerRead) {
	l := cs.ledger
	pt := l.addPart(read.Partition)
	r := cs.add(consumer).read(pt.Slot, read.Cluster)
	l.Was.Next = r.next
	l.Was.High, l.Was.Stable = r.high, r.stable
	r.next = read.To
	r.committed = read.ReadCommitted
	if int(read.Broker) >= len(pt.Replicas) || pt.Replicas[read.Broker] == nil {
		cs.add(consumer).recordsRead += read.To - read.From
		return
	}
	s := pt.Replicas[read.Broker]
	isLastResponse := r.server == read.Broker && r.offset == read.From
	l.Was.Judgeable = isLastResponse && r.cuts == s.Cuts && read.From >= s.Start
	for i := s.Position(read.From); i < len(s.Log) && s.Log[i].Batch.Base < read.To; i++ {
		b := s.Log[i].Now
		if b == nil {
			continue
		}
		l.Was.Isolated = l.Was.Isolated || b.Transactional && b.IsData()
		if read.ReadCommitted && s.Hidden(b) {
			continue
		}
		l.Was.Digest = event.MixBatch(l.Was.Digest, b)
	}
	batches, _ := cs.add(consumer).received(s, read)
	for _, b := range batches {
		for n := range b.Records {
			if b.OffsetOf(n) >= read.From {
				cs.add(consumer).recordsRead++
			}
		}
	}
	l.Groups.foldReaderRead(pt, s, consumer, read)
}

// received returns the batches that the application got in a read from the log s, even those that it should not have got.
// A history need not record them. They are then taken to be what the log would serve.
func (k *client) received(s *Shadow, read typed.ConsumerRead) (batches []*record.Batch, recorded bool) {
	if len(k.polled) > 0 || read.Digest == 0 {
		return k.polled, true
	}
	return s.served(read), false
}

// groupReturned finishes an offset commit, or a request to leave the group. A member that has left reads nothing more on that cluster.
func (k *client) groupReturned(result typed.GroupReturned) {
	k.finish(OpResult{Op: result.Op, Code: uint8(result.Code)})
	for i := range k.reads {
		if r := &k.reads[i]; result.Leave && r.cluster == result.Cluster {
			r.left = true
		}
	}
}

// crashed ends the readings of a client, which restarts with no assignment.
func (k *client) crashed() {
	for i := range k.reads {
		k.reads[i].left = true
	}
}

// Lacks tells whether a must stand in the leader's log s and does not. What lies below the log start was removed by
// retention or DeleteRecords.
func (cp *ClusterPart) Lacks(a *Ack, s *Shadow) bool {
	return !a.Gone && a.Era == cp.Era && a.Batch.Last >= s.Start && !s.Holds(a.Batch)
}

// Readers yields the consumers that go on reading pt on cluster c, each with its position, or -1 if that is not known. One that has
// reported an error has stopped, and so has one that has left its group.
func (cs *Clients) Readers(pt *Part, c id.Cluster, yield func(consumer id.Node, next int64, readCommitted bool)) {
	for n, k := range cs.ByNode {
		if k == nil || cs.ledger.Metadata.Nodes[n].Down {
			continue
		}
		for i := range k.readsBySlot.of(pt.Slot) {
			if r := &k.reads[i]; r.cluster == c && !r.given && !r.left {
				yield(id.Node(n), r.next, r.committed)
			}
		}
	}
}

// Position returns the position of one of the [Clients.Readers] of p on cluster c. reading is false for any other client.
func (cs *Clients) Position(consumer id.Node, c id.Cluster, p id.Partition) (next int64, reading bool) {
	pt := cs.ledger.Seek(p)
	if pt == nil || int(consumer) >= len(cs.ByNode) || cs.ByNode[consumer] == nil || cs.ledger.Metadata.Nodes[consumer].Down {
		return -1, false
	}
	k := cs.ByNode[consumer]
	for i := range k.readsBySlot.of(pt.Slot) {
		if r := &k.reads[i]; r.cluster == c && !r.given && !r.left {
			return r.next, true
		}
	}
	return -1, false
}

// LastResult returns the result of a client's latest operation, or nil. Each result is a new value.
func (cs *Clients) LastResult(client id.Node) *OpResult {
	if int(client) >= len(cs.ByNode) || cs.ByNode[client] == nil {
		return nil
	}
	return cs.ByNode[client].Last
}

// foldClientCrashed ends the requests of node n, if it is a client.
func (cs *Clients) foldClientCrashed(n id.Node) {
	if k := cs.ByNode[n]; k != nil {
		k.crashed()
	}
}

// RecordsRead returns how many data records a consumer has read, over all partitions and clusters.
func (cs *Clients) RecordsRead(consumer id.Node) int64 {
	if int(consumer) >= len(cs.ByNode) || cs.ByNode[consumer] == nil {
		return 0
	}
	return cs.ByNode[consumer].recordsRead
}

// Busy returns the first client that has a request in flight.
func (cs *Clients) Busy() (client id.Node, found bool) {
	for n, k := range cs.ByNode {
		if k != nil && k.Called > k.Returned {
			return id.Node(n), true
		}
	}
	return id.None, false
}

// foldBatchPolled records a batch that a consumer has handed to its application.
func (cs *Clients) foldBatchPolled(n id.Node, b *record.Batch) {
	if k := cs.ByNode[n]; k != nil {
		k.polled = append(k.polled, b)
	}
}
