package ledger

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// uncopiedRecord is a record that the active cluster serves, below the log start offset of another cluster. The old source's own
// retention leaves such records: a failback starts at its log end, so it never copies them. Nobody deleted them from the active cluster,
// so a group that resumes above them has skipped them. Like their loss, that is counted and is not a violation.
type uncopiedRecord struct {
	batch   *record.Batch
	offset  int64
	cluster id.Cluster // that lacks it
}

// unreadBelow returns the records below offset start that the group has not read and that the active cluster serves, or did not get
// when it was promoted.
func (l *Ledger) unreadBelow(g *GroupReads, start int64) []uncopiedRecord {
	pt := l.Parts[g.slot]
	if pt.Loss.Authority == NoCluster {
		return nil
	}
	list := slices.DeleteFunc(slices.Clone(g.uncopied), func(x uncopiedRecord) bool { return x.cluster != pt.Loss.Authority })
	if active := l.StandingLog(pt, pt.Loss.Authority); active != nil && active.Start < start {
		list = append(list, servedRecords(active, start)...)
	}
	return slices.DeleteFunc(list, func(x uncopiedRecord) bool {
		i, found := g.find(x.batch)
		return x.offset >= start || x.offset < g.until || found && g.Seen[i].state > steppedOver
	})
}

// servedRecords returns the records that a read_committed consumer can get from the log s, in the batches that start below offset end.
func servedRecords(s *Shadow, end int64) (list []uncopiedRecord) {
	for _, e := range s.Log {
		if e.Batch.Base >= min(end, s.HighWatermark) {
			break
		}
		if e.Now == nil || s.Hidden(e.Now) {
			continue
		}
		for n := range e.Now.Records {
			if offset := e.Now.OffsetOf(n); offset >= s.Start {
				list = append(list, uncopiedRecord{batch: e.Batch, offset: offset})
			}
		}
	}
	return list
}

// keepUncopied remembers, before cluster c becomes the active one, which unread records it lacks. Retention on the cluster that it
// replaces then changes no count.
func (l *Ledger) keepUncopied(pt *Part, c id.Cluster) {
	s := l.StandingLog(pt, c)
	for i := range l.Groups {
		g := &l.Groups[i]
		if s == nil || g.slot != pt.Slot {
			continue
		}
		g.at(c) // so that deleting the topic there drops the records again
		lacking := l.unreadBelow(g, s.Start)
		for k := range lacking {
			lacking[k].cluster = c
		}
		g.dropUncopied(func(x uncopiedRecord) bool { return x.cluster == c })
		g.uncopied = slices.Concat(g.uncopied, lacking)
	}
}

// skipUncopied counts the unread records below the start of the log s, in which the group has resumed. Each is counted once.
func (l *Ledger) skipUncopied(g *GroupReads, o *GroupOn, s *Shadow) {
	for _, x := range l.unreadBelow(g, s.Start) {
		g.note(x.batch, counted)
		o.judged = true
		o.Skipped++
	}
}

// dropUncopied forgets the selected records. Clones share the list.
func (g *GroupReads) dropUncopied(selected func(uncopiedRecord) bool) {
	if len(g.uncopied) > 0 {
		g.uncopied = slices.DeleteFunc(slices.Clone(g.uncopied), selected)
	}
}
