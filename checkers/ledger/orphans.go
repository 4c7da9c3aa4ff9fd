package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// An orphan is a record that compaction removed because of a newer record, or an ABORT marker, which a mirror then truncated.
// Its key is left with no value at all, although the record lies below the failover offset.

// recordOrphans notes the records that the truncation of gone has orphaned in s, a log of cluster c, and its source has.
func (rs *Records) recordOrphans(pt *Part, c id.Cluster, s *Shadow, gone []Entry) {
	if !s.Compacted || len(gone) == 0 {
		return
	}
	if !pt.In[c].Mirrored { // ordinary replication: the records that take these offsets next have outdated nothing
		s.limitCleaned()
		return
	}
	source := rs.ledger.Mirrors.RunningFrom(pt.In[c], c)
	if source == NoCluster {
		return
	}
	from := rs.ledger.Logs.OfCluster(pt, source)
	for i := range s.Log {
		if x := &s.Log[i]; x.Now != x.Batch && from != nil && from.Mirrors(x.Batch) {
			pt.Loss.orphans.Add(c, x.Batch.Compact(func(k int) bool {
				offset := x.Batch.OffsetOf(k)
				return !x.HoldsAt(offset) && from.At(x.Batch.Base).HoldsAt(offset) && x.OutdatedBy(gone, x.Batch.Records[k].Key)
			}))
		}
	}
}

// orphans returns the orphans that the log of the cluster in charge has neither copied again nor superseded.
func (ac *Accounting) orphans(pt *Part) []Loss {
	if pt.Loss.Authority == NoCluster {
		return nil
	}
	var lost LossList
	final, active := ac.ledger.Logs.OfCluster(pt, pt.Loss.Authority), depend.At(pt.Loss.Authority, pt.ID)
	for _, g := range pt.Loss.orphans.Live {
		if final == nil || !final.Mirrors(g.Batch) {
			continue
		}
		lost.Add(g.Cluster, g.Batch.Compact(func(k int) bool {
			w := pt.book.Find(book.Key{Offset: g.Batch.OffsetOf(k), Record: g.Batch.Records[k]})
			if w != nil && w.RemovedBy.Has(g.Cluster) && !w.KeptByProduction { // a replica without the newer record deleted it on purpose
				return false
			}
			newer := active.Log(committed.Supersedes(g.Batch.Records[k].Key, g.Batch.Base)) // a fault may have removed the newer value
			return final.lacksKey(g.Batch, k) && ac.ledger.Histories.DamageTo(newer) == "" && !slices.ContainsFunc(lost.Live, func(o Loss) bool {
				return slices.Contains(o.Batch.Records, g.Batch.Records[k]) // another replica orphaned it too
			})
		}))
	}
	return lost.Live
}

// orphansOfProduction returns the orphans, unless the cluster in charge was promoted only for a drill. Its log then says nothing about
// what production has lost.
func (a *audit) orphansOfProduction() []Loss {
	if inCharge := a.pt.Loss.Authority; inCharge == NoCluster || a.serving != 0 && !a.serving.Has(inCharge) {
		return nil
	}
	return a.Accounting.orphans(a.pt)
}

// lacksKey reports whether the k-th record of b is missing from s, although nothing in s deletes, aborts or supersedes it.
func (s *Shadow) lacksKey(b *record.Batch, k int) bool {
	offset := b.OffsetOf(k)
	rest := s.Log[s.Position(offset):]
	if offset < s.Start || rest[0].HoldsAt(offset) || AbortedIn(rest, rest[0].Batch) {
		return false
	}
	for i := range rest {
		newer := rest[i].Batch
		for n, r := range newer.Records {
			if r.Key == b.Records[k].Key && newer.OffsetOf(n) > offset && !AbortedIn(rest, newer) {
				return false
			}
		}
	}
	return true
}
