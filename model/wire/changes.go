package wire

import "mirrorsim/model/record"

// ChangesState reports whether b is a broker's own request to change state, and whether the broker sends the same request again if it gets
// no response. Only such a request can arrive twice.
func ChangesState(b Body) (changes, retried bool) {
	switch b.API() {
	case AlterPartition, BumpLeaderEpoch, LowerOffsets, WriteTxnMarkers:
		return true, true
	case WriteMirrorStates: // some revisions send the LME only once
		req, ok := b.(*WriteMirrorStatesRequest)
		return true, ok && req.Record.Kind != record.LastMirroredEpochs
	case OffsetCommit: // the next sync reads the source again, and so does not repeat a request
		req, ok := b.(*OffsetCommitRequest)
		return ok && req.Mirror != 0, false
	case IncrementalAlterConfigs, CreateAcls, DeleteAcls, CreatePartitions, MirrorTopics:
		return isOfSync(b), false
	default:
		return false, false
	}
}

// isOfSync tells the requests of the metadata sync from an operator's.
func isOfSync(b Body) bool {
	switch req := b.(type) {
	case *IncrementalAlterConfigsRequest:
		return req.Mirror != 0
	case *CreateAclsRequest:
		return req.Mirror != 0
	case *DeleteAclsRequest:
		return req.Mirror != 0
	case *CreatePartitionsRequest:
		return req.Mirror != 0
	case *MirrorTopicsRequest:
		return req.Discovered
	}
	return false
}
