package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Unshared counts the committed records that only one end of a mirror has. A mirror truncates those of its destination.
type Unshared struct{ Source, Destination int }

// Divergence has the unshared records of all topics that one start step has begun to mirror. They are counted before the truncation.
type Divergence struct {
	source    id.Cluster
	Topics    []id.Topic
	Total     Unshared
	unfenced  map[id.Partition]int    // the destination's share of the total, for each partition that may still take writes
	undecided map[openTransaction]int // the records that only the source has, and that count if their transaction commits
}

// openTransaction is a producer's current transaction in one partition.
type openTransaction struct {
	partition  id.Partition
	producerID int64
}

// noteDivergence counts the unshared records of a topic that begins to mirror on cluster c. It returns nil for a topic that is only
// resumed, or that no start step names.
func (ms *Mirrors) noteDivergence(l *ledger.Ledger, c id.Cluster, t id.Topic, m id.Mirror) *Divergence {
	before := ms.log.Topics[t].Last(ms.log.End(), DesiredChanged.On(c))
	if before != nil && Follows(before.Desired) {
		return nil
	}
	start := ms.log.Steps.Last(ms.log.End(), newTopicSteps(ms.log, ms.requests, t).Request(format.StartTopics, c))
	source, ok := l.Metadata.Source(c, m)
	if start == nil || !ok {
		return nil
	}
	if start.divergence == nil || slices.Contains(start.divergence.Topics, t) {
		start.divergence = &Divergence{source: source, unfenced: map[id.Partition]int{}, undecided: map[openTransaction]int{}}
	}
	d := start.divergence
	d.Topics = append(d.Topics, t)
	for p := (id.Partition{Topic: t}); l.Seek(p) != nil; p.Index++ {
		d.unfenced[p] = committedOnlyOn(l, p, c, source)
		d.Total.Destination += d.unfenced[p]
		d.Total.Source += committedOnlyOn(l, p, source, c)
		d.noteUndecided(l, p)
	}
	return d
}

// noteUndecided counts the records of the source's open transactions. The opposite direction would truncate them, or keep them from
// being committed.
func (d *Divergence) noteUndecided(l *ledger.Ledger, p id.Partition) {
	log := l.Logs.OfCluster(l.Seek(p), d.source)
	if log == nil || len(log.Open) == 0 {
		return
	}
	for _, x := range log.Log {
		if x.Now != nil && x.Batch.IsData() && x.Batch.Transactional && log.InOpenTransaction(x.Batch) {
			d.undecided[openTransaction{p, x.Batch.ProducerID}] += len(x.Now.Records)
		}
	}
}

// noteMarker decides the records of a transaction that was open on the source of a start, if e has appended its marker there.
func (ms *Mirrors) noteMarker(l *ledger.Ledger, e *event.Event, batch *record.Batch) {
	if batch == nil || batch.Control != record.Commit && batch.Control != record.Abort {
		return
	}
	ended := openTransaction{e.Partition, batch.ProducerID}
	for _, x := range ms.log.Topics[e.Partition.Topic] {
		if d := x.divergence; d != nil && d.source == l.Cluster(e.Node) {
			if batch.Control == record.Commit {
				d.Total.Source += d.undecided[ended]
			}
			delete(d.undecided, ended)
		}
	}
}

// noteLateWrites adds the records that a partition has accepted between the start and the beginning of its alignment.
func (ms *Mirrors) noteLateWrites(l *ledger.Ledger, c id.Cluster, p id.Partition) {
	d := LastDivergence(ms.log.Topics[p.Topic], ms.log.End(), c)
	if d == nil {
		return
	}
	if counted, unfenced := d.unfenced[p]; unfenced {
		d.Total.Destination += max(0, committedOnlyOn(l, p, c, d.source)-counted)
		delete(d.unfenced, p)
	}
}

// LastDivergence returns the divergence of a topic's last start on cluster c before m, or nil.
func LastDivergence(ofTopic List[Entry], m Moment, c id.Cluster) *Divergence {
	started := ofTopic.Last(m, func(e *Entry) bool { return DesiredChanged.On(c)(e) && e.divergence != nil })
	if started == nil {
		return nil
	}
	return started.divergence
}

// committedOnlyOn counts the records of p that are committed on cluster holder, and that cluster other lacks or has not committed.
func committedOnlyOn(l *ledger.Ledger, p id.Partition, holder, other id.Cluster) (n int) {
	pt := l.Seek(p)
	log, otherLog := l.Logs.OfCluster(pt, holder), l.Logs.OfCluster(pt, other)
	if log == nil {
		return 0
	}
	for _, x := range log.Log {
		if x.Now == nil || log.Hidden(x.Batch) {
			continue
		}
		if otherLog == nil || !HasPassed(pt.In[other], otherLog, x.Batch) || hides(otherLog, x.Batch) {
			n += len(x.Now.Records)
		}
	}
	return n
}

// hides reports whether a log has the records of a batch in a transaction that is open or aborted there.
func hides(log *ledger.Shadow, batch *record.Batch) bool {
	return log.Mirrors(batch) && !log.Cleaned(batch) && log.Hidden(log.At(batch.Base).Batch)
}

// HasPassed reports whether a copy has committed a batch of its source, or has had it. A log start offset above the batch shows that only
// while the log is aligned with the source's. A log that has diverged had other records at those offsets.
func HasPassed(cp *ledger.ClusterPart, copied *ledger.Shadow, batch *record.Batch) bool {
	if batch.Last >= copied.Start {
		return copied.Mirrors(batch) && batch.Last < copied.HighWatermark
	}
	for _, had := range cp.History.At(batch.Base) {
		if ledger.SameRecords(had.Batch, batch) {
			return true
		}
	}
	return cp.Mirrored && cp.Aligned
}
