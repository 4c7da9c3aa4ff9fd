package committed

import (
	"slices"
	"sort"

	"mirrorsim/model/record"
)

// Branch is a cluster's log as it was at some time, ordered by offset. It lacks the batches that the history has forgotten.
type Branch []*record.Batch

// BranchesTo returns each log in which the cluster of h has committed the offset before end, up to that offset. A consumer can have had
// the position end in any of them.
func BranchesTo(h *History, end int64) (branches []Branch) {
	below := h.Below(end)
	for i := range below {
		if below[i].Committed > 0 && below[i].Last >= end-1 {
			branches = append(branches, h.branchOf(&below[i]))
		}
	}
	return branches
}

// branchOf returns the log that ends with last. If that is no longer the cluster's log and several batches share an offset, it has the
// one that was committed most recently before last.
func (h *History) branchOf(last *Batch) Branch {
	chain := []*Batch{last} // from the highest offset down
	below := h.Below(last.Base)
	for i := range slices.Backward(below) {
		x, n := &below[i], len(chain)-1
		switch {
		case x.Committed == 0 || x.Committed > last.Committed || last.Held && !x.Held:
		case x.Last < chain[n].Base:
			chain = append(chain, x)
		case n > 0 && x.Last < chain[n-1].Base && x.Committed > chain[n].Committed:
			chain[n] = x
		}
	}
	var branch Branch
	for _, x := range slices.Backward(chain) {
		branch = append(branch, x.Batch)
	}
	return branch
}

// From returns the batches that end at or above an offset.
func (b Branch) From(offset int64) Branch {
	return b[sort.Search(len(b), func(i int) bool { return b[i].Last >= offset }):]
}

// Aborts reports whether the first marker in b for the producer of a transactional batch is an ABORT.
func (b Branch) Aborts(batch *record.Batch) bool {
	if !batch.Transactional {
		return false
	}
	i := slices.IndexFunc(b, func(x *record.Batch) bool { return !x.IsData() && x.ProducerID == batch.ProducerID })
	return i >= 0 && b[i].Control == record.Abort
}
