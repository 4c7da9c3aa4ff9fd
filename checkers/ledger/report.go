package ledger

import (
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Failover is one completed stop: where the mirror was cut, and what was known of the source then.
type Failover struct {
	Source, Destination id.Cluster
	Mirror              id.Mirror
	Run                 int32
	Boundary            int64 // the destination's log end after any truncation by the stop, before its own first batch
	Common              int64 // up to where its log was the source's: below Boundary where they had departed from each other
	SourceEnd           int64 // the log end of the source's leader at the first step of the stop; -1 if nobody led
	PositionEpoch       int32 // the last mirrored position that is committed; -1 if none is
	SourceDeleted       bool  // the source had deleted the topic by then
	ByDeletion          bool  // and that alone stops a mirror (D24=stop): no operator need have asked
	Undone              bool  // it was a drill: the destination became a mirror again or deleted the topic, and never was in production

	sourceEpoch int32 // the source's leader epoch when the stop began
	entry       int   // the number of the mirror's entry: a mirror of that name may have been deleted since
	epoch       int32 // the destination's when it was done

	began  uint64            // the event from which the destination copied nothing more
	moment production.Moment // at which it was done
}

// Alignment is one answer to the question where a log is to be cut when it becomes a mirror.
type Alignment struct {
	Cluster, Source id.Cluster // who asked, and who was asked
	Mirror          id.Mirror
	Run             int32
	Found           bool // false: the log is cut to 0 and copied anew
	Epoch           int32
	Offset          int64
}

// LostRecord is one record that the loss report lists.
type LostRecord struct {
	Cluster    id.Cluster // from whose log it went, or in whose log alone it stands
	Offset     int64
	Epoch      int32
	Key, Value uint64
	// Acknowledged says that its producer got a successful response, with acks=1 or acks=all.
	Acknowledged bool
}

// LossReport says of one partition what failovers and failbacks took.
//
// Missing has the one fate of each lost record. The lists of lost records have the same records by cause. A record can have several
// causes: one that a failover left behind is in Lost, and also in Discarded once a failback has truncated it.
type LossReport struct {
	Partition  id.Partition
	Decided    bool       // a stop was completed
	Authority  id.Cluster // the cluster in production; see [Losses]
	Failovers  []Failover
	Alignments []Alignment

	Promised int            // how many records were acknowledged and, in a transaction, committed
	Missing  []AccountEntry // the entries of [Accounting.Of] whose record is gone

	// Owed has the entries of Missing that break the promise of no loss: the producer was told of the record's commit, and production
	// has not deleted it. Missed has the records for which a group breaks it. See [LossReport.Lossless].
	Owed   []AccountEntry
	Missed []MissedRecord
	// Candidates lists the clusters that may be in production, if the run does not decide between them. Each has to serve every record.
	Candidates []id.Cluster
	// StayedOn is the cluster that still accepts the partition's writes, although a mirror whose patterns cover it has failed over.
	// Otherwise it is NoCluster.
	StayedOn id.Cluster

	Lost      []LostRecord // at the failover: in the source's log, and the destination had not mirrored it
	After     []LostRecord // taken by an old source after its failover, and still there only
	CutByStop []LostRecord // cut by the stop itself, to the last stable offset
	Discarded []LostRecord // at the failback: cut from the old source, and the new one does not have them
	Trimmed   []LostRecord // cut when a log was restarted or copied anew, and below the new source's log start
	Recopied  []LostRecord // cut, and copied again from the new source, or the cluster in charge has it: no loss
	Followed  []LostRecord // cut from a mirror's copy, because the source did not have them any more
	// NotCopiedAgain is what a mirror truncated although its source had it, and still lacks. Each record is also in another list.
	NotCopiedAgain []LostRecord
	// Faulted is what an unclean election or a power loss on the whole ISR removed. Both are outside the fault model.
	Faulted []LostRecord
	// Unexplained is the committed records that are gone without a justified fate, including orphans. They violate loss-accounted.
	Unexplained []LostRecord
	Undeleted   []LostRecord // kept by a replica, because the tombstone that deleted the key expired before it was copied
	Returned    []LostRecord // served again after a successful DeleteRecords, and not deleted again before anyone read them
	// Unaborted and Uncommitted are the records whose ABORT or COMMIT marker expired before a replica copied it. On that replica their
	// transaction is open, or has the opposite outcome.
	Unaborted, Uncommitted []LostRecord

	Reversed     []LostRecord // of a transaction that its client committed, and a failover aborted or left open
	Overtaken    []LostRecord // deleted on purpose before a running or paused mirror had copied them
	Unreplicated []LostRecord // acknowledged with acks=1, and lost with their leader
	NeverStored  []LostRecord // acknowledged as the duplicate of another producer's batch
	TopicDeleted []LostRecord // deleted with their topic, and on no other cluster that has to serve them
	ExpiredEarly []LostRecord // deleted by a promoted cluster because it lacks its source's retention.ms or cleanup.policy
	Unavailable  []LostRecord // in a log, but out of a consumer's reach; or missing from a cluster whose failover has not finished

	// ExpiredTombstones were compacted away before a cluster copied them, so that it serves the value that they deleted.
	ExpiredTombstones []LostRecord

	Turned     []TurnedTransaction // committed by their coordinator, and aborted at the destination by the stop
	Hanging    []HangingTransaction
	Duplicates []DuplicateRecord
	Groups     []GroupReport
	// BothWritable is for how long clients could write to the partition on both clusters of a mirror, since that was first
	// started.
	BothWritable id.Duration
}

// Lossless reports whether the partition keeps the promise of no loss. Every record whose commit a producer was told of is readable
// where production ends, or was superseded or deleted on purpose by the cluster then in production; and no group or consumer that had
// begun to consume has moved past such a record without receiving it, unless an operator set its offset past an existing record.
//
// A deletion is a loss if a mirror still had to copy the record, its tombstone or its COMMIT marker.
func (r *LossReport) Lossless() bool {
	return len(r.Owed)+len(r.Missed)+len(r.Undeleted)+len(r.Uncommitted) == 0
}

// GroupReport says what a group has read again of a partition on a cluster, and what it has passed over there by resuming from
// a committed offset. A group that has done neither is left out.
type GroupReport struct {
	Group             id.Node
	Cluster           id.Cluster
	Again, PassedOver int64 // records
}

// LossReports are the reports of the partitions of ordinary topics that there is something to say of, in order: a stop
// was completed, or the cluster in charge was aligned to another one without any, or records are lost, or a transaction hangs.
func (l *Ledger) LossReports() []LossReport {
	var all []LossReport
	for _, slot := range l.Sorted {
		pt := l.Parts[slot]
		if l.Topic(pt).Internal {
			continue
		}
		r := l.Accounting.newAudit(pt).report()
		surprises := len(r.Hanging) + len(r.Returned) + len(r.Undeleted) + len(r.Unaborted) + len(r.Uncommitted)
		if pt.Loss.Judged(pt) || len(r.Missing)+len(r.Missed)+surprises > 0 || r.StayedOn != NoCluster {
			all = append(all, r)
		}
	}
	return all
}

// LossReport is the report of partition p.
func (l *Ledger) LossReport(p id.Partition) LossReport {
	if pt := l.Seek(p); pt != nil {
		return l.Accounting.newAudit(pt).report()
	}
	return LossReport{Partition: p, Authority: NoCluster, StayedOn: NoCluster}
}

func (a *audit) report() LossReport {
	x := &a.pt.Loss
	r := LossReport{Partition: a.pt.ID, Decided: len(x.Failovers) > 0, Authority: x.Authority}
	r.Failovers = append(r.Failovers, x.Failovers...)
	r.Alignments = append(r.Alignments, x.alignments...)
	r.Promised = a.pt.book.Promised()
	r.addLosses(a)
	r.Missed, r.StayedOn = a.missedRecords(), a.stayedOn()
	if candidates := a.timeline.Candidates(); len(candidates) > 1 {
		r.Candidates = slices.Sorted(slices.Values(candidates))
	}
	r.Recopied = a.records(a.copiedAgain())
	r.NotCopiedAgain = a.records(a.notCopiedAgain())
	r.Turned, r.Hanging, r.Duplicates = a.turnedTransactions(), a.hangingTransactions(), a.duplicates()
	r.Groups, r.Undeleted = a.groupReports(), a.undeleted()
	r.Returned = a.returned()
	r.Unaborted, r.Uncommitted = a.unmarked(record.Abort), a.unmarked(record.Commit)
	r.BothWritable = a.pt.sides.duration(a.Now)
	return r
}

// addLosses fills Missing from the account, and lists each lost record under its fates and its other causes.
func (r *LossReport) addLosses(a *audit) {
	all := a.pt.book.All()
	for i := range all {
		w, before := &all[i], len(r.Missing)
		r.Missing = a.appendFates(r.Missing, w, false)
		for _, entry := range r.Missing[before:] {
			if a.owed(w, entry) {
				r.Owed = append(r.Owed, entry)
			}
		}
		for _, cause := range a.causes(w, r.Missing[before:]) {
			r.list(cause.fate, LostRecord{cause.cluster, w.Offset, cause.epoch, w.Key, w.Value, w.Acknowledged})
		}
	}
}

// list adds a record to the list of a fate, which stays ordered by cluster. Uncommitted is filled from the replicas' logs instead.
func (r *LossReport) list(fate Fate, x LostRecord) {
	if fate == book.MarkerExpired {
		return
	}
	list := r.field(book.Category(fate))
	at := sort.Search(len(*list), func(i int) bool { return (*list)[i].Cluster > x.Cluster })
	*list = slices.Insert(*list, at, x)
}

// writtenAfterFailover is what old sources have taken since their failover and still hold alone.
func (ac *Accounting) writtenAfterFailover(pt *Part) []Loss {
	x := &pt.Loss
	if x.Authority == NoCluster {
		return nil
	}
	other := ac.ledger.Logs.OfCluster(pt, x.Authority)
	var all LossList
	for c := range pt.In {
		own := ac.ledger.Logs.OfCluster(pt, id.Cluster(c))
		d := x.Departure(id.Cluster(c))
		if !d.Known || id.Cluster(c) == x.Authority || own == nil || other == nil {
			continue
		}
		for i := range own.Log {
			b := own.Log[i].Now
			if b != nil && d.covers(b) && !other.Mirrors(b) && !listed(x.Lost.Live, id.Cluster(c), b) {
				all.Add(id.Cluster(c), b)
			}
		}
	}
	return all.Live
}

// copiedAgain returns the batches that were truncated because the new source had them, and that the active cluster has or has deleted.
func (a *audit) copiedAgain() []Loss {
	return slices.DeleteFunc(slices.Clone(a.pt.Loss.Recopied.All()), func(g Loss) bool { return a.awaitsCopy(g) })
}

// neverCopiedAgain returns the batches that the active cluster has truncated and still lacks, unless a failover explains that.
func (a *audit) neverCopiedAgain(after []Loss) []Loss {
	x := &a.pt.Loss
	return slices.DeleteFunc(slices.Clone(x.Recopied.All()), func(g Loss) bool {
		return !a.awaitsCopy(g) || !listed(x.owed.All(), g.Cluster, g.Batch) || x.Accounts(g.Batch) || named(after, g.Batch)
	})
}

// awaitsCopy reports whether the active cluster lacks a batch that was truncated in order to be copied again.
func (a *audit) awaitsCopy(g Loss) bool {
	if a.pt.Loss.Authority == NoCluster || g.trimmed {
		return false
	}
	final := a.Logs.OfCluster(a.pt, a.pt.Loss.Authority)
	return final != nil && !final.Mirrors(g.Batch)
}

func (a *audit) notCopiedAgain() []Loss {
	return slices.DeleteFunc(slices.Clone(a.pt.Loss.Recopied.Live), func(x Loss) bool {
		log := a.Logs.OfCluster(a.pt, x.Cluster)
		return log == nil || log.Mirrors(x.Batch) || x.Batch.Last < log.Start
	})
}

// records spells batches out.
func (a *audit) records(from []Loss) []LostRecord {
	var all []LostRecord
	for _, x := range from {
		for k := range book.KeysOf(x.Batch) {
			if slices.Contains(x.compacted, k.Offset) {
				continue
			}
			w := a.pt.book.Find(k)
			all = append(all, LostRecord{x.Cluster, k.Offset, x.Batch.LeaderEpoch, k.Key, k.Value, w != nil && w.Acknowledged})
		}
	}
	return all
}
