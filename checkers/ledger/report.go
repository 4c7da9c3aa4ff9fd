package ledger

import (
	"slices"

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
	PositionOffset      int64
	SourceDeleted       bool // the source had deleted the topic by then
	ByDeletion          bool // and that alone stops a mirror (D24=stop): no operator need have asked
	Undone              bool // the destination became a mirror of the source again, which was in charge until then

	sourceEpoch int32 // the source's leader epoch when the stop began
	entry       int   // the number of the mirror's entry: a mirror of that name may have been deleted since
	epoch       int32 // the destination's when it was done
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
	// Acknowledged is put on for the reader's sake from what clients heard. Nothing else in the report depends on it.
	Acknowledged bool
}

// LossReport says of one partition what failovers and failbacks took.
type LossReport struct {
	Partition  id.Partition
	Decided    bool       // a stop was completed
	Authority  id.Cluster // the cluster that the last stop left in charge; before the first, the first mirror's source
	Failovers  []Failover
	Alignments []Alignment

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
	Undeleted   []LostRecord // kept by a copy, because the tombstone that deleted the key expired before it was mirrored
	Returned    []LostRecord // served again at some time after a successful DeleteRecords
	// Unaborted and Uncommitted are the records whose ABORT or COMMIT marker expired before a replica copied it. On that replica their
	// transaction is open, or has the opposite outcome.
	Unaborted, Uncommitted []LostRecord

	Turned     []TurnedTransaction // committed by their coordinator, and aborted at the destination by the stop
	Hanging    []HangingTransaction
	Duplicates []DuplicateRecord
	Groups     []GroupReport
	// BothWritable is for how long clients could write to the partition on both clusters of a mirror, since that was first
	// started.
	BothWritable id.Duration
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
	for _, x := range l.Index {
		if pt := l.Parts[x.Slot]; !l.Topics[pt.Topic].Internal && l.worthReporting(pt) {
			all = append(all, l.lossReport(pt))
		}
	}
	return all
}

func (l *Ledger) worthReporting(pt *Part) bool {
	x := &pt.Loss
	return x.Judged(pt) || l.hangs(pt) || len(x.faulted.All())+len(x.trimmed.All())+len(x.returned.All())+len(l.undeleted(pt)) > 0 ||
		len(l.unmarked(pt, record.Abort))+len(l.unmarked(pt, record.Commit)) > 0
}

// LossReport is the report of partition p.
func (l *Ledger) LossReport(p id.Partition) LossReport {
	if pt := l.Seek(p); pt != nil {
		return l.lossReport(pt)
	}
	return LossReport{Partition: p, Authority: NoCluster}
}

func (l *Ledger) lossReport(pt *Part) LossReport {
	x := &pt.Loss
	r := LossReport{Partition: pt.ID, Decided: len(x.Failovers) > 0, Authority: x.Authority}
	r.Failovers = append(r.Failovers, x.Failovers...)
	r.Alignments = append(r.Alignments, x.alignments...)
	after := l.After(pt)
	recopied, unexplained := l.copiedAgain(pt, after)
	r.Lost = l.records(pt, x.Lost.All())
	r.After = l.records(pt, after)
	r.CutByStop = l.records(pt, x.CutByStop.All())
	r.Discarded = l.records(pt, x.Discarded.All())
	r.Trimmed = l.records(pt, x.trimmed.All())
	r.Recopied = l.records(pt, recopied)
	r.NotCopiedAgain = l.records(pt, l.notCopiedAgain(pt))
	r.Followed = l.records(pt, x.Followed.All())
	r.Faulted = l.records(pt, x.faulted.All())
	r.Unexplained = l.records(pt, slices.Concat(unexplained, x.Unexplained.All(), l.Orphans(pt)))
	r.Turned, r.Hanging, r.Duplicates = l.turnedTransactions(pt), l.hangingTransactions(pt), l.duplicates(pt)
	r.Groups, r.Undeleted = l.groupReports(pt), l.records(pt, l.undeleted(pt))
	r.Returned = distinct(l.records(pt, x.returned.All()))
	r.Unaborted, r.Uncommitted = l.unmarked(pt, record.Abort), l.unmarked(pt, record.Commit)
	r.BothWritable = pt.sides.duration(l.Now)
	return r
}

// After is what old sources have taken since their failover and still hold alone.
func (l *Ledger) After(pt *Part) []Loss {
	x := &pt.Loss
	if x.Authority == NoCluster {
		return nil
	}
	other := l.StandingLog(pt, x.Authority)
	var all LossList
	for c := range pt.In {
		own := l.StandingLog(pt, id.Cluster(c))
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

// copiedAgain divides what was cut because the new source had it: most has been copied again since, or stands under the
// heading that says how the new source lost it to a later failover. The rest is unexplained if the active cluster truncated it.
func (l *Ledger) copiedAgain(pt *Part, after []Loss) (recopied, unexplained []Loss) {
	x := &pt.Loss
	if x.Authority == NoCluster {
		return x.Recopied.All(), nil
	}
	final := l.StandingLog(pt, x.Authority)
	for _, g := range x.Recopied.All() {
		switch {
		case final == nil || g.trimmed || final.Mirrors(g.Batch):
			recopied = append(recopied, g)
		case listed(x.owed.All(), g.Cluster, g.Batch) && !x.Accounts(g.Batch) && !Named(after, g.Batch):
			unexplained = append(unexplained, g)
		}
	}
	return recopied, unexplained
}

func (l *Ledger) notCopiedAgain(pt *Part) []Loss {
	return slices.DeleteFunc(slices.Clone(pt.Loss.Recopied.Live), func(x Loss) bool {
		log := l.StandingLog(pt, x.Cluster)
		return log == nil || log.Mirrors(x.Batch) || x.Batch.Last < log.Start
	})
}

// records spells batches out.
func (l *Ledger) records(pt *Part, from []Loss) []LostRecord {
	var all []LostRecord
	for _, x := range from {
		acknowledged := pt.acknowledged(x.Batch)
		for n, r := range x.Batch.Records {
			all = append(all, LostRecord{x.Cluster, x.Batch.OffsetOf(n), x.Batch.LeaderEpoch, r.Key, r.Value,
				acknowledged})
		}
	}
	return all
}

// acknowledged tells whether a client heard from any cluster that b stands at its offset.
func (pt *Part) acknowledged(b *record.Batch) bool {
	return slices.ContainsFunc(pt.In, func(cp *ClusterPart) bool {
		return slices.ContainsFunc(cp.Acked, func(a Ack) bool { return SameRecords(a.Batch, b) })
	})
}
