package plain

import (
	"mirrorsim/model/assert"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// State converts a partition state. The two packages use the same names.
func State(s record.State) kip1279.State { return kip1279.State(s.String()) }

// RecordState is the inverse of State.
func RecordState(s kip1279.State) record.State {
	state, ok := record.ParseState(string(s))
	assert.That(ok, "every state of the reference rules can be stored")
	return state
}

// Desired converts a desired state.
func Desired(d record.Desired) kip1279.Desired { return kip1279.Desired(d.String()) }

// WireCode converts an error code.
func WireCode(c kip1279.Code) wire.Code {
	code, ok := wire.ParseCode(string(c))
	assert.That(ok, "every error of the reference rules can be sent")
	return code
}

// A control batch of another kind is a marker that the cleaner has emptied. It adds nothing to the transaction index.
var batchTypes = [...]kip1279.BatchType{record.Data: kip1279.Data, record.Abort: kip1279.Abort, record.Commit: kip1279.Commit,
	record.MirrorPidReset: kip1279.PIDReset, record.OtherControl: kip1279.Commit}

// Header returns the header of b.
func Header(b *record.Batch) kip1279.Batch {
	return kip1279.Batch{Type: batchTypes[b.Control], Base: b.Base, Last: b.Last, LeaderEpoch: b.LeaderEpoch, ProducerID: b.ProducerID,
		ProducerEpoch: b.ProducerEpoch, BaseSequence: b.BaseSequence, Transactional: b.Transactional, CoordinatorEpoch: b.CoordinatorEpoch}
}

// Marker builds one of a stop's control batches, not yet at an offset.
func Marker(m kip1279.Batch) *record.Batch {
	if m.Type == kip1279.PIDReset {
		return record.NewReset()
	}
	return record.NewMarker(record.Abort, m.ProducerID, m.ProducerEpoch, m.CoordinatorEpoch)
}
