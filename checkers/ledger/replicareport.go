package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// add takes in one event of a replica's report.
func (r *replicaReport) add(e *event.Event) {
	switch e.Kind {
	case event.ReplicaReported:
		r.node, r.Epochs, r.Producers, r.waits = e.Node, r.Epochs[:0], r.Producers[:0], e.Sequence+int32(e.Op)
		r.reloaded = event.ReportCause(e.Cause) == event.ReportReloaded
		return
	case event.EpochReported:
		r.Epochs = append(r.Epochs, Epoch{e.BatchEpoch, e.Offset})
	case event.ProducerReported:
		r.Producers = append(r.Producers, ProducerEntry{e.ProducerID, e.BatchEpoch, e.Sequence, e.Offset, e.End})
	}
	r.waits--
}

// Complete tells whether the last entry of node n's report has come.
func (r *replicaReport) Complete(n id.Node) bool { return r.node == n && r.waits == 0 }
