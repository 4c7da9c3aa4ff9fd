package processing

import (
	"slices"

	"mirrorsim/model/id"
)

// resumption is a committed offset that the application has fetched, and from which it has not read yet. The offset is negative if there
// is none. If a mirror kept a stay from beginning at the fetch, one can still begin at the first read.
type resumption struct {
	cluster   id.Cluster
	partition id.Partition
	offset    int64
}

// Resumed records that the application has fetched its committed offset of p on cluster c, outside a stay. The caller has taken
// any earlier resumption.
func (a *App) Resumed(c id.Cluster, p id.Partition, offset int64) {
	a.resumptions = append(a.resumptions, resumption{c, p, offset})
}

// TakeResumption returns and forgets the offset of the last call of Resumed. ok is false if it has been taken already.
func (a *App) TakeResumption(c id.Cluster, p id.Partition) (offset int64, ok bool) {
	i := slices.IndexFunc(a.resumptions, func(r resumption) bool { return r.cluster == c && r.partition == p })
	if i < 0 {
		return 0, false
	}
	offset = a.resumptions[i].offset
	a.resumptions = slices.Delete(a.resumptions, i, i+1)
	return offset, true
}
