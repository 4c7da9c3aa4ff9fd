package ledger

import (
	"slices"

	"mirrorsim/model/id"
)

// undeleted returns the deleted values that a cluster serves, or would serve after a clean election. A mirror or a follower keeps such a
// value if the tombstone expired before it was copied.
func (a *audit) undeleted() []LostRecord {
	var all []Loss
	for n, s := range a.pt.Replicas {
		if s == nil || !s.Compacted {
			continue
		}
		c := a.Cluster(id.Node(n))
		if s == a.Logs.OfCluster(a.pt, c) || !s.deleted && a.pt.In[c].Electable().Has(id.Node(n)) {
			all = append(all, s.undeleted(c)...)
		}
	}
	return distinct(a.records(all))
}

// undeleted returns the values that s, a log of cluster c, holds below a tombstone that it lists and does not hold. A tombstone that was
// compacted in favour of a newer record does not count.
func (s *Shadow) undeleted(c id.Cluster) (values []Loss) {
	deleted := map[uint64]bool{} // by key, once a newer record has settled it
	for _, x := range slices.Backward(s.Log) {
		for k, r := range slices.Backward(x.Batch.Records) {
			switch gone, settled := deleted[r.Key]; {
			case s.Hidden(x.Batch):
			case x.HoldsAt(x.Batch.OffsetOf(k)):
				if deleted[r.Key] = false; gone && !r.Tombstone() {
					values = append(values, Loss{Cluster: c, Batch: x.Batch.Compact(func(n int) bool { return n == k })})
				}
			case !settled:
				deleted[r.Key] = r.Tombstone() && !x.Copied
			}
		}
	}
	return values
}
