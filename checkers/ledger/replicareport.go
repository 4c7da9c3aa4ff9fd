package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// add applies one event of a replica's report. ReplicaReported starts the report, and says how many entries follow.
func (r *replicaReport) add(e *event.Event) {
	switch e.Kind {
	case event.ReplicaReported:
		report := typed.AsReplicaReported(e)
		r.node = e.Node
		r.Epochs, r.Producers, r.orphans = r.Epochs[:0], r.Producers[:0], r.orphans[:0]
		r.waits = report.EpochEntries + report.ProducerEntries
		r.reloaded = report.Cause == event.ReportReloaded
	case event.EpochReported:
		entry := typed.AsEpochReported(e)
		r.Epochs = append(r.Epochs, Epoch{Epoch: entry.Epoch, Start: entry.Start})
		r.waits--
	case event.ProducerReported:
		entry := typed.AsProducerReported(e)
		rows := &r.Producers
		if entry.Orphaned {
			rows = &r.orphans
		}
		*rows = append(*rows, ProducerEntry{
			Producer:    entry.ProducerID,
			Epoch:       entry.ProducerEpoch,
			Sequence:    entry.LastSequence,
			Transaction: entry.TransactionStart,
			Last:        entry.LastOffset,
		})
		r.waits--
	}
}

// Complete tells whether the last entry of node n's report has come.
func (r *replicaReport) Complete(n id.Node) bool { return r.node == n && r.waits == 0 }

// replicaReport is what a replica says of itself: its events stand together in the history.
type replicaReport struct {
	node      id.Node
	Epochs    []Epoch
	Producers []ProducerEntry
	orphans   []ProducerEntry // open transactions without an entry, from below the log start offset
	waits     int32           // entries that have not come yet
	reloaded  bool            // it follows a truncation or restart
}

// ProducerEntry is one entry of a replica's producer state as it reports it.
type ProducerEntry struct {
	Producer    int64
	Epoch       int32
	Sequence    int32
	Transaction int64 // the first offset of its open transaction; -1 if none
	Last        int64 // the last offset of its newest batch
}
