package sim

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/sim/choice"
)

// A request can wait in a broken connection or in a broker's queue long after its sender has given up. It then meets a later phase of
// the run, which the short delays of other messages never do.

// straggle returns how long a message is held back, and how much later a copy of it arrives. Either may be 0.
func (w *World) straggle(k choice.Key, b wire.Body) (held, echo id.Duration) {
	changesState, retried := classify(b)
	if changesState {
		held = w.longDelay(k, choice.NetHold, w.net.Hold)
	}
	if retried {
		echo = w.longDelay(k, choice.NetEcho, w.net.Echo)
	}
	return held, echo
}

// classify reports whether b is a broker's own request to change state, and whether the broker sends the same request again if it gets
// no response. Only such a request can arrive twice.
func classify(b wire.Body) (changesState, retried bool) {
	switch b.API() {
	case wire.AlterPartition, wire.BumpLeaderEpoch, wire.LowerOffsets, wire.WriteTxnMarkers:
		return true, true
	case wire.WriteMirrorStates: // some revisions send the LME only once
		req, ok := b.(*wire.WriteMirrorStatesRequest)
		return true, ok && req.Record.Kind != record.LastMirroredEpochs
	case wire.OffsetCommit: // the next sync reads the source again, and so does not repeat a request
		req, ok := b.(*wire.OffsetCommitRequest)
		return ok && req.Mirror != 0, false
	case wire.IncrementalAlterConfigs, wire.CreateAcls, wire.DeleteAcls, wire.CreatePartitions, wire.MirrorTopics:
		return isOfSync(b), false
	default:
		return false, false
	}
}

// isOfSync tells the requests of the metadata sync from an operator's.
func isOfSync(b wire.Body) bool {
	switch req := b.(type) {
	case *wire.IncrementalAlterConfigsRequest:
		return req.Mirror != 0
	case *wire.CreateAclsRequest:
		return req.Mirror != 0
	case *wire.DeleteAclsRequest:
		return req.Mirror != 0
	case *wire.CreatePartitionsRequest:
		return req.Mirror != 0
	case *wire.MirrorTopicsRequest:
		return req.Discovered
	}
	return false
}

// longDelay asks for no delay, or one from 0.25 s to 56 s. Every doubling is equally likely.
func (w *World) longDelay(k choice.Key, label choice.Label, odds uint16) id.Duration {
	const shortest, doublings, stepsPerDoubling = 250 * id.Millisecond, 8, 4
	k.Label = label
	v := w.choices.Ask(k, doublings*stepsPerDoubling+1, odds)
	if v == 0 {
		return 0
	}
	doubled := shortest << ((v - 1) / stepsPerDoubling)
	return doubled + doubled*id.Duration((v-1)%stepsPerDoubling)/stepsPerDoubling
}
