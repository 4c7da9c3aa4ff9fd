package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// TurnedTransaction is a transaction that its coordinator committed at the source, and that the stop of the mirror had
// aborted at the destination (section 13 of the design). A failback copies the ABORT marker and turns the outcome round
// at the old source too.
type TurnedTransaction struct {
	Source, Destination id.Cluster // one cluster, if it was its own and was stopped before its log was cut for the mirror
	ProducerID          int64
	Epoch               int32  // of the producer
	First               int64  // the offset of its first batch
	Abort               int64  // that of the stop's marker at the destination
	Records             int    // in the destination's log
	AtSource            string // what the log of the source says of it now; "gone" if it holds none of it
}

// HangingTransaction is a transaction that is open in the log of a cluster that is not mirroring the partition, and that
// no transaction coordinator there is going to end (KIP-664).
type HangingTransaction struct {
	Cluster    id.Cluster
	ProducerID int64
	Epoch      int32       // of the producer
	First      int64       // the offset of its first batch
	Age        id.Duration // since that was appended
}

// DuplicateRecord is a record that stands on both sides of a producer reset: its producer tried again on the cluster that
// took over, which had forgotten what was mirrored.
type DuplicateRecord struct {
	Cluster       id.Cluster
	Key, Value    uint64
	First, Second int64 // offsets
}

// turned is a transaction that a stop has aborted.
type turned struct {
	source, destination id.Cluster
	producer            int64
	epoch               int32
	first, marker       int64
	committed           bool   // at the source
	active              bool   // no failover had made another cluster active in place of the destination
	failovers           int    // how many the partition had had when the stop aborted it
	promotedBy          uint64 // the bit set of the failovers whose promoted log had that abort
}

// inDrill reports whether the stop that aborted y turned out to be a drill, and no failover has promoted a log with that abort.
func (x *Losses) inDrill(y *turned) bool {
	later := x.Failovers[min(y.failovers, len(x.Failovers)):]
	i := slices.IndexFunc(later, func(f Failover) bool { return f.Destination == y.destination })
	return i >= 0 && later[i].Undone && y.promotedBy&x.realFailovers() == 0
}

// inheritAborts notes which aborts of earlier stops the log s of the latest failover has. s may be nil.
func (x *Losses) inheritAborts(s *Shadow) {
	for i := range x.turned {
		if s != nil && s.endsAt(&x.turned[i]) {
			x.turned = slices.Clone(x.turned)
			x.turned[i].promotedBy |= 1 << min(len(x.Failovers)-1, 63)
		}
	}
}

// endsAt reports whether the log has the transaction of y as aborted, by a marker at the offset of the stop's.
func (s *Shadow) endsAt(y *turned) bool {
	return slices.ContainsFunc(s.Ended, func(x Transaction) bool { return y.is(&x) && x.marker == y.marker && x.How != committedTxn })
}

// is tells whether x, of some log, is the transaction that y tells of. A log may have lost its first batches, but no two
// transactions of one producer overlap.
func (y *turned) is(x *Transaction) bool {
	return x.First == y.first || x.producer == y.producer && x.epoch == y.epoch && x.First < y.marker &&
		(x.marker < 0 || x.marker > y.first)
}

// commit is a transaction of which a client has heard that it is committed.
type commit struct {
	producer int64
	epoch    int32
	last     int64 // the last offset of its acknowledged batches
}

// Coordinated is a transaction as its coordinator has stored it last.
type Coordinated struct {
	Cluster  id.Cluster
	Client   id.Node // the transactional id
	Producer int64
	Epoch    int32
	state    record.TransactionState
}

// foldTransactionStored records the newest state of a transactional id on cluster c, and any decision to commit.
func (rs *Records) foldTransactionStored(c id.Cluster, stored typed.TransactionStored) {
	i := slices.IndexFunc(rs.Transactions, func(x Coordinated) bool { return x.Cluster == c && x.Client == stored.TransactionalID })
	if i < 0 {
		i = len(rs.Transactions)
		rs.Transactions = append(rs.Transactions, Coordinated{Cluster: c, Client: stored.TransactionalID})
	}
	x := &rs.Transactions[i]
	x.Producer, x.Epoch = stored.ProducerID, stored.ProducerEpoch
	x.state = stored.State
	for _, pt := range rs.ledger.Parts {
		pt.Loss.decided(x)
		pt.In[c].decide(rs.ledger.Logs.OfCluster(pt, c), x)
	}
}

// IsEnding reports whether the transaction is decided, and its coordinator has yet to confirm the markers.
func (x *Coordinated) IsEnding() bool {
	return x.state == record.PrepareCommit || x.state == record.PrepareAbort
}

// NewestTransaction returns the last record of a transactional id in a log of __transaction_state.
func (s *Shadow) NewestTransaction(client id.Node) (record.Transaction, bool) {
	for _, entry := range slices.Backward(s.Log) {
		for _, x := range slices.Backward(entry.Batch.Transactions) {
			if x.Client == client {
				return x, true
			}
		}
	}
	return record.Transaction{}, false
}

// decided takes note that a coordinator commits its transaction, in whichever partition a stop has aborted it: after a
// failback the log there takes no COMMIT marker any more.
func (x *Losses) decided(by *Coordinated) {
	for i := range x.turned {
		if y := &x.turned[i]; by.commits(y) && !y.committed {
			x.turned = slices.Clone(x.turned)
			x.turned[i].committed = true
		}
	}
}

// decision is a transaction that the cluster's own coordinator has decided to commit.
type decision struct {
	producer int64
	epoch    int32 // of its batches
}

// commits tells whether x is a coordinator's decision to commit the transaction of y, whose markers may still be on their way.
// The coordinator stores it with the producer epoch raised by one (KIP-890).
func (x *Coordinated) commits(y *turned) bool {
	return x.state == record.PrepareCommit && x.Cluster == y.source && x.Producer == y.producer &&
		(x.Epoch-1 == y.epoch || x.Epoch == y.epoch)
}

// foldTransactionReturned finishes a commit or abort. After a successful commit it notes the transaction's last acknowledged batch in
// each partition. Those batches were acknowledged after the client's previous transaction ended.
func (rs *Records) foldTransactionReturned(e *event.Event) {
	result := typed.AsTransactionReturned(e)
	k := rs.ledger.Clients.add(e.Node)
	k.finish(OpResult{Op: result.Op, Code: uint8(result.Code)})
	previousEnd := k.ended
	k.ended = e.Index
	rs.atomicity.Ended(e.Node, result)
	if result.Code == wire.OK {
		rs.bookTransactionEnded(e.Node, result)
	}
	if result.Code != wire.OK || !result.Commit {
		return
	}
	for _, pt := range rs.ledger.Parts {
		pt.In[result.Cluster].transactionCommitted(e.Node, result, previousEnd)
	}
}

// abortedByStop notes the transaction that a stop on cluster c has ended with the ABORT marker at that offset of log s.
func (rs *Records) abortedByStop(pt *Part, cp *ClusterPart, c id.Cluster, s *Shadow, marker int64) {
	i := slices.IndexFunc(s.Ended, func(x Transaction) bool { return x.marker == marker })
	if i < 0 {
		return
	}
	x := s.Ended[i]
	y := turned{source: rs.ledger.Metadata.SourceCluster(c, cp.Stop.Mirror), destination: c, producer: x.producer, epoch: x.epoch,
		first: x.First, marker: x.marker, failovers: len(pt.Loss.Failovers), active: pt.Loss.Authority == c || !pt.Loss.involves(c)}
	origin := rs.producedOn(pt, s.At(max(y.first, s.firstBatchOf(y.producer))))
	if origin != NoCluster {
		y.source = origin // the transaction's coordinator may be further up a chain, or on c itself
	}
	var source *Shadow
	if y.source != NoCluster {
		source = rs.ledger.Logs.OfCluster(pt, y.source)
	}
	switch first := s.At(y.first); {
	case origin == NoCluster && !cp.Aligned && first != nil && (source == nil || !source.Mirrors(first.Batch)):
		y.source = c // its own, which the stop found before the log was cut for the mirror
		y.committed = slices.Contains(cp.decided, decision{y.producer, y.epoch})
	case source != nil:
		y.committed = source.outcome(&y) == committedTxn || slices.Contains(pt.In[y.source].decided, decision{y.producer, y.epoch})
	}
	if y.source != NoCluster {
		y.committed = y.committed || slices.ContainsFunc(rs.Transactions, func(x Coordinated) bool { return x.commits(&y) }) ||
			slices.ContainsFunc(pt.In[y.source].commits, func(x commit) bool {
				return x.producer == y.producer && x.epoch == y.epoch && x.last >= y.first
			})
	}
	y.committed = y.committed || pt.promised(s, &y)
	pt.Loss.turned = slices.DeleteFunc(slices.Clone(pt.Loss.turned), func(z turned) bool {
		again := z.destination == c && z.is(&x)
		y.committed = y.committed || again && z.committed // the source has been turned round meanwhile, too
		return again
	})
	pt.Loss.turned = append(pt.Loss.turned, y)
}

// promised reports whether a producer was told of the commit of y's records in log s. The book knows that even if the source has
// deleted the topic.
func (pt *Part) promised(s *Shadow, y *turned) bool {
	for _, entry := range s.Log[s.Position(y.first):] {
		if entry.Batch.ProducerID != y.producer || entry.Batch.Base >= y.marker {
			continue
		}
		for w := range pt.book.Of(entry.Batch) {
			if w.Promised && w.Batch.Transactional {
				return true
			}
		}
	}
	return false
}

// producedOn returns the cluster on which a client wrote the batch of x, or NoCluster if that is unknown. x may be nil.
func (rs *Records) producedOn(pt *Part, x *Entry) id.Cluster {
	for c, cp := range pt.In {
		if x != nil && cp.History.Has(x.Batch, produced) {
			return id.Cluster(c)
		}
	}
	return NoCluster
}

// committedAtSource takes note of the transaction that the newest batch of log s, a COMMIT marker on cluster c, has ended.
func (x *Losses) committedAtSource(c id.Cluster, s *Shadow) {
	n := len(s.Ended)
	if len(x.turned) == 0 || n == 0 || s.Ended[n-1].marker != s.Newest().Base {
		return
	}
	for i := range x.turned {
		if y := &x.turned[i]; y.source == c && y.is(&s.Ended[n-1]) && !y.committed {
			x.turned = slices.Clone(x.turned)
			x.turned[i].committed = true
		}
	}
}

// outcome is how the transaction of y stands in the log; open if the log knows nothing of it.
func (s *Shadow) outcome(y *turned) ending {
	for i := len(s.Ended) - 1; i >= 0 && s.Ended[i].marker > y.first; i-- {
		if y.is(&s.Ended[i]) {
			return s.Ended[i].How
		}
	}
	return open
}

// committedAgain reports whether every serving cluster has the transaction as committed, as it does after the failover was undone.
func (a *audit) committedAgain(y *turned) bool {
	serving := a.serving
	for c := range serving.All() {
		s := a.Logs.OfCluster(a.pt, c)
		if s == nil {
			return false
		}
		if expired := a.pt.Loss.inDrill(y) && y.first < s.Start && s.outcome(y) == open; !expired && s.outcome(y) != committedTxn {
			return false
		}
	}
	return serving != 0
}

func (a *audit) turnedTransactions() []TurnedTransaction {
	var all []TurnedTransaction
	for _, x := range a.pt.Loss.turned {
		if !x.committed || a.committedAgain(&x) {
			continue
		}
		t := TurnedTransaction{Source: x.source, Destination: x.destination, ProducerID: x.producer, Epoch: x.epoch,
			First: x.first, Abort: x.marker, AtSource: "gone"}
		if s := a.Logs.OfCluster(a.pt, x.source); s != nil && s.At(x.first) != nil {
			t.AtSource = s.outcome(&x).String()
		}
		if s := a.Logs.OfCluster(a.pt, x.destination); s != nil {
			for i := s.Position(x.first); i < len(s.Log) && s.Log[i].Batch.Base < x.marker; i++ {
				if b := s.Log[i].Now; b != nil && b.Transactional && b.ProducerID == x.producer {
					t.Records += len(b.Records)
				}
			}
		}
		all = append(all, t)
	}
	return all
}

// explainsOutcome reports whether the loss report says why transaction x, which a client heard to be committed, is not so in the log of
// cluster c: a failover aborted it, or it hangs there. One whose COMMIT marker the coordinator has yet to write is not lost.
func (rs *Records) explainsOutcome(pt *Part, c id.Cluster, x *Transaction) bool {
	if x.How == open {
		return rs.IsHanging(c, x) || slices.ContainsFunc(rs.Transactions, func(y Coordinated) bool {
			return y.commits(&turned{source: c, producer: x.producer, epoch: x.epoch})
		})
	}
	return slices.ContainsFunc(pt.Loss.turned, func(y turned) bool { return y.is(x) && (!y.active || y.source != y.destination) })
}

// IsHanging tells whether no coordinator of cluster c is going to end the open transaction x.
func (rs *Records) IsHanging(c id.Cluster, x *Transaction) bool {
	return !slices.ContainsFunc(rs.Transactions, func(y Coordinated) bool {
		prepared := y.state == record.PrepareCommit || y.state == record.PrepareAbort // which may have raised the epoch
		return y.Cluster == c && y.Producer == x.producer && (prepared && y.Epoch >= x.epoch ||
			y.state == record.TransactionOngoing && y.Epoch == x.epoch)
	})
}

// AwaitsCoordinator reports whether a client of cluster c began the open transaction x, and its coordinator has yet to end it.
func (rs *Records) AwaitsCoordinator(pt *Part, c id.Cluster, x *Transaction) bool {
	first := pt.In[c].History.At(x.First) // empty once every log has deleted the batch
	local := len(first) == 0 || slices.ContainsFunc(first, func(b committed.Batch) bool { return b.Produced && b.ProducerID == x.producer })
	return local && !x.below && !rs.IsHanging(c, x)
}

func (a *audit) hangingTransactions() []HangingTransaction {
	var all []HangingTransaction
	for c, cp := range a.pt.In {
		s := a.Logs.OfCluster(a.pt, id.Cluster(c))
		if s == nil || cp.Mirrored {
			continue
		}
		for i := range s.Open {
			if x := &s.Open[i]; a.Records.IsHanging(id.Cluster(c), x) {
				all = append(all, HangingTransaction{id.Cluster(c), x.producer, x.epoch, x.First, a.Now - x.at})
			}
		}
	}
	return all
}

// duplicates walks the log of the cluster in charge, if it holds a reset.
func (a *audit) duplicates() []DuplicateRecord {
	c := a.pt.Loss.Authority
	if c == NoCluster {
		return nil
	}
	s := a.Logs.OfCluster(a.pt, c)
	if s == nil || s.Reset < 0 {
		return nil
	}
	var all []DuplicateRecord
	resets := 0
	type place struct {
		offset int64
		resets int
	}
	seen := map[record.Record]place{}
	for _, b := range s.Batches() {
		if b.Control == record.MirrorPidReset {
			resets++
		}
		for n, r := range b.Records {
			at := place{b.OffsetOf(n), resets}
			if old, ok := seen[r]; ok && old.resets < resets {
				all = append(all, DuplicateRecord{c, r.Key, r.Value, old.offset, at.offset})
			}
			seen[r] = at
		}
	}
	return all
}

// reloadTransactions applies that the log s of a new transaction coordinator differs from its predecessor's in some records. Each of
// their transactional ids goes to its newest record in that log, or is forgotten.
func (rs *Records) reloadTransactions(c id.Cluster, s *Shadow, differing []record.Transaction) {
	for _, changed := range differing {
		rs.Transactions = slices.DeleteFunc(rs.Transactions, func(x Coordinated) bool { return x.Cluster == c && x.Client == changed.Client })
		if x, ok := s.NewestTransaction(changed.Client); ok {
			rs.Transactions = append(rs.Transactions, Coordinated{c, x.Client, x.ProducerID, int32(x.ProducerEpoch), x.State})
		}
	}
}
