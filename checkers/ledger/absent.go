package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
)

// This file is the part of the audit that explains a record which a log lacks, although the history shows no removal of it.

// fateInBook decides the fate of a promised record that cluster c lacks, although no removal is on record.
func (a *audit) fateInBook(w *book.Write, c id.Cluster) AccountEntry {
	stale := a.logs[c].servesOlderValue(w) && !a.holds(w, c) // the deletion did not reach this log, and nor did the record
	deletion, deleted := a.deletion(w, c)
	damaged := a.Histories.DamageTo(depend.At(c, a.pt.ID).Log(committed.RecordAt(w.Offset, w.Record))) != ""
	failover := a.atFailovers(w, c)
	switch {
	case deleted && deletion.Unintended:
		entry := a.entry(w, c, book.ExpiredEarly, "")
		entry.Cluster = deletion.Cluster
		return entry
	case deleted && w.Unmirrored(deletion) != 0 && deletion.ByCleaner:
		return a.entry(w, c, book.TombstoneExpired, "")
	case deleted && w.Unmirrored(deletion) != 0:
		mirror := slices.Collect(w.Unmirrored(deletion).All())[0]
		why := book.Overtaken.Description()
		if deletion.Unmarked.Has(mirror) {
			why = "removed by retention or DeleteRecords before the COMMIT marker was mirrored"
		}
		return a.entry(w, c, book.Overtaken, why+" to "+a.name(mirror))
	case deleted && !stale:
		return a.entry(w, c, book.Deleted, "")
	case failover.Standing == production.Gone && !stale && w.Tombstone():
		return a.entry(w, c, book.Deleted, "")
	case failover.Standing == production.Gone && !stale:
		return a.entry(w, c, book.Superseded, "")
	case a.deletedWithTopic(w, c), a.deletedWithDrill(w):
		return a.entry(w, c, book.TopicDeleted, "")
	case w.LeaderOnly && w.RemovedBy == 0 && w.TopicDeleted == 0 && !a.holds(w, w.Cluster):
		return a.entry(w, c, book.Unreplicated, "")
	case damaged && w.Cluster == c:
		return a.removed(w, c, removal{book.Faulted, c, w.Batch.LeaderEpoch})
	case failover.Standing.Missed(), !a.answersFor(w, c), stale && deleted:
		return a.leftBehind(w, c, failover)
	case damaged:
		return a.removed(w, c, removal{book.Faulted, c, w.Batch.LeaderEpoch})
	}
	return a.removed(w, c, removal{book.Unexplained, c, w.Batch.LeaderEpoch})
}

// deletedWithTopic reports whether cluster c lacks w because it has deleted the topic. A stray write to an old source was lost before that.
func (a *audit) deletedWithTopic(w *book.Write, c id.Cluster) bool {
	onlyCopy := w.Copies == book.Only(c) && a.timeline.ByProduction(c, production.Act{Cluster: w.Cluster, At: w.Written})
	return w.TopicDeleted.Has(c) && (!w.Trail.MissedBy(c) || onlyCopy)
}

// deletedWithDrill reports whether w was written in a drill, and went with the drill's topic.
func (a *audit) deletedWithDrill(w *book.Write) bool {
	return w.TopicDeleted.Has(w.Cluster) && a.timeline.InDrill(production.Act{Cluster: w.Cluster, At: w.Written})
}

// answersFor reports whether cluster c has had w, and has to keep it. A mirror only has to follow its source. Nor does c have to keep a
// record that an old source or a mirror has deleted: a replica that has applied the deletion may be elected later.
func (a *audit) answersFor(w *book.Write, c id.Cluster) bool {
	log := a.logs[c].Shadow
	found, _ := a.logs[c].find(w)
	deletedEarlier := w.RemovedBy != 0 && log != nil && (w.Offset < log.Start || found == cleaned)
	mirroring := a.pt.In[c].Mirrored && !a.pt.Loss.answersFor(c)
	return w.Copies.Has(c) && !w.Trail.MissedBy(c) && !deletedEarlier && !mirroring
}

// atFailovers returns the failover that accounts for the absence of w, if production ends on cluster c.
func (a *audit) atFailovers(w *book.Write, c id.Cluster) production.Outcome {
	var standing []production.Failover
	for _, f := range a.failovers {
		if !f.Undone {
			onTheWay := a.timeline.ByProduction(c, production.Act{Cluster: f.Destination, At: f.moment})
			standing = append(standing, production.Failover{From: f.Source, To: f.Destination, At: f.moment, Began: f.began, OnTheWay: onTheWay})
		}
	}
	return w.Handover().Follow(a.withDeclaredMoves(standing, c))
}

// leftBehind returns the entry of a record that cluster c did not get from another one.
func (a *audit) leftBehind(w *book.Write, c id.Cluster, x production.Outcome) AccountEntry {
	if !x.Owed {
		return a.removed(w, c, removal{book.WrittenAfter, w.Cluster, w.Batch.LeaderEpoch})
	}
	r := removal{book.NotMirrored, w.Cluster, w.Batch.LeaderEpoch}
	if x.From != NoCluster && w.Copies.Has(x.From) {
		r.cluster = x.From
	}
	return a.removed(w, c, r)
}
