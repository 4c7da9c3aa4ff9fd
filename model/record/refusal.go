package record

import "mirrorsim/model/id"

// RefusalRecord says that the controller has refused a mirror request for a topic, so that a duplicate of the request is refused
// too. Only repeat-request=numbered and all-numbered write it; it is not in the KIP.
type RefusalRecord struct {
	Topic  id.Topic // 0 for CreateMirror, DeleteMirror and the patterns of a stop
	Admin  id.Node
	Number uint32
	Code   uint8 // a wire.Code; OK if the patterns of a stop were applied
}

// Words of the record; see Metadata.
func (r *RefusalRecord) Words(dst []uint64) []uint64 {
	return append(dst, 12, uint64(r.Topic), uint64(r.Admin), uint64(r.Number), uint64(r.Code))
}
