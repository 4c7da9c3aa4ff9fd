package record

import (
	"cmp"

	"mirrorsim/model/id"
)

// SourceVersion identifies the state of a source cluster that a metadata sync has read. It is zero unless sync-recheck=versioned.
type SourceVersion struct {
	Cluster id.Cluster
	Epoch   int32 // for a group offset, the leader epoch of its coordinator; otherwise 0
	Offset  int64 // the end of the last change, in __consumer_offsets or in the metadata log
}

// Before reports whether v is an older state of the same cluster as w.
func (v SourceVersion) Before(w SourceVersion) bool {
	return v.Cluster == w.Cluster && cmp.Or(cmp.Compare(v.Epoch, w.Epoch), cmp.Compare(v.Offset, w.Offset)) < 0
}

// Words appends the fields as numbers, in a fixed order.
func (v SourceVersion) Words(dst []uint64) []uint64 {
	return append(dst, uint64(v.Cluster), uint64(v.Epoch), uint64(v.Offset))
}

// SyncRecord stores the newest version of a source's metadata that a sync has applied. It is not in the KIP.
type SyncRecord struct{ Source SourceVersion }

// Words of the record; see Metadata.
func (r *SyncRecord) Words(dst []uint64) []uint64 { return r.Source.Words(append(dst, 13)) }
