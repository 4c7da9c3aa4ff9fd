package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// foldStartMoved takes in that the log start of a replica has moved: by retention or DeleteRecords, or because it follows that
// of its leader or its mirror's source.
func (l *Ledger) foldStartMoved(pt *Part, s *Shadow, e *event.Event) {
	cp := pt.In[l.Cluster(e.Node)]
	gone := s.moveStart(e.Offset)
	cp.keepTrimmed(gone)
	writable := !cp.Mirrored || s.writable || l.Topics[pt.Topic].Seen[e.Node] == record.WantNone // as far as this broker knows
	pt.markTrimmed(gone, l.Cluster(e.Node) == pt.Loss.Authority || writable && s.Role == Leading)
	l.forget(pt)
	if !cp.Mirrored && cp.Current(e.Node, s) {
		cp.prune(s.Start)
	}
}

// markTrimmed takes note of what a log that held it has lost to its log start, by whichever cluster it was acknowledged: of
// that nobody promises anything any more below the log start of whoever is in charge in the end, and anywhere if the log was of the
// cluster in charge: the next one may begin lower, and has not mirrored it. What merely lies below a log start, and no log has lost
// so, is another matter.
func (pt *Part) markTrimmed(gone []Entry, inCharge bool) {
	if len(gone) == 0 {
		return
	}
	for _, cp := range pt.In {
		fits := func(a Ack) bool { return (!a.Trimmed || inCharge && !a.Deleted) && among(gone, a.Batch) }
		if i := slices.IndexFunc(cp.Acked, fits); i >= 0 {
			cp.Acked = slices.Clone(cp.Acked) // clones share it
			for ; i < len(cp.Acked); i++ {
				if a := &cp.Acked[i]; fits(*a) {
					a.Trimmed, a.Deleted = true, a.Deleted || inCharge
				}
			}
		}
	}
	pt.Loss.Recopied.trim(gone)
}

// markDeleted takes in that the operator deletes the topic on cluster c. If c is in charge, nothing is promised of its records any
// more, except of those that a running mirror has copied.
func (l *Ledger) markDeleted(pt *Part, c id.Cluster) {
	s := l.StandingLog(pt, c)
	if s == nil || pt.Loss.Authority != c {
		return
	}
	gone := slices.Clone(s.Log)
	for o, cp := range pt.In {
		if mirror := l.StandingLog(pt, id.Cluster(o)); mirror != nil && cp.Aligned && l.AligningTo(cp, id.Cluster(o)) == c {
			gone = slices.DeleteFunc(gone, func(x Entry) bool { return mirror.Mirrors(x.Batch) })
		}
	}
	pt.markTrimmed(gone, true)
}

// among tells whether b's records are in the list of entries, which is in the order of offsets.
func among(list []Entry, b *record.Batch) bool {
	if b.Last < list[0].Batch.Base || b.Base > list[len(list)-1].Batch.Last {
		return false
	}
	i, found := slices.BinarySearchFunc(list, b.Base, func(x Entry, base int64) int { return int(x.Batch.Base - base) })
	return found && SameRecords(list[i].Batch, b)
}

// WasTrimmed tells whether a log of the partition, of whichever cluster, has held b, or its records at the same offsets in
// another leader epoch, and lost them to its log start. It is known while some log begins below that.
func (l *Ledger) WasTrimmed(pt *Part, b *record.Batch) bool {
	for _, cp := range pt.In {
		for i := cp.pastFrom(b.Base); i < len(cp.Past) && cp.Past[i].batch.Base == b.Base; i++ {
			if x := &cp.Past[i]; x.trimmed && (l.Topology.Mirrors(x.batch, b) || l.Topology.Mirrors(b, x.batch) ||
				b.IsData() && SameRecords(x.batch, b)) {
				return true
			}
		}
	}
	return false
}

// passedOver are the batches of the source's log o that end below the log start of s, its mirror's, although no retention and
// no DeleteRecords has ever removed them from a log: s begins above what it was to copy.
func (l *Ledger) passedOver(pt *Part, s, o *Shadow) []*record.Batch {
	var all []*record.Batch
	for i := range o.Position(s.Start) {
		if x := &o.Log[i]; x.Now != nil && !l.WasTrimmed(pt, x.Batch) {
			all = append(all, x.Now)
		}
	}
	return all
}

// RecordsPassedOver are those of them that hold records.
func (l *Ledger) RecordsPassedOver(pt *Part, s, o *Shadow) []*record.Batch {
	return slices.DeleteFunc(l.passedOver(pt, s, o), func(b *record.Batch) bool { return !b.IsData() })
}

// BeginsAbove says that the log of node n begins above the batches that it passed over, and node source has them.
func (l *Ledger) BeginsAbove(pt *Part, n, source id.Node, over []*record.Batch) (words string, facts [2]string) {
	facts = [2]string{l.Replica(pt, source) + " has " + Contents(over[0]),
		l.Replica(pt, n) + " starts at offset " + Num(pt.Replicas[n].Start) + ", although that batch was never deleted"}
	return l.Replica(pt, n) + " starts at offset " + Num(pt.Replicas[n].Start) + " and never copied " + Contents(over[0]) + "; " +
		l.Replica(pt, source) + " has that batch, and neither retention nor DeleteRecords removed it", facts
}

// LostHere is the index of the first of the batches passed over that cluster c has not had as its own and lost beyond the budget of
// faults; -1 if there is none: its log start hides that they were there, and nobody could tell.
func (l *Ledger) LostHere(pt *Part, c id.Cluster, over []*record.Batch) (other int) {
	return slices.IndexFunc(over, func(b *record.Batch) bool { return b.LeaderEpoch > pt.In[c].ExcusedBelow || !l.stoodOn(pt, c, b) })
}
