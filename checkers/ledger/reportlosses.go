package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Losses has the failovers of one partition, and lists the batches that each truncation, fault or failover removed or left behind.
// The lists are the causes from which [Accounting.Of] names a loss. They do not decide whether a record is lost.
//
// Authority is the cluster in production, or the most recent of several candidates. Package production defines it, from these steps:
//   - A stop counts once it is done, which is when STOPPED takes effect, whatever state it was accepted in. If the log was not aligned
//     yet, the cluster takes over with the log that it has. A stop of a stopped topic is done when it succeeds.
//   - A start counts once a leader begins to align its log.
type Losses struct {
	Authority   id.Cluster // NoCluster before the first mirror is started, and once production has deleted the topic
	timeline    production.Timeline
	moved       production.Moment // when production was last promoted, named or given back; 0 before the first two
	repointed   book.Clusters     // they gave up production to follow a cluster with which they have had no failover
	Failovers   []Failover
	alignments  []Alignment
	Lost        LossList
	CutByStop   LossList
	Discarded   LossList
	trimmed     LossList
	Recopied    LossList
	Followed    LossList
	Unexplained LossList
	faulted     LossList
	owed        LossList // what the active cluster has truncated and not copied again yet
	orphans     LossList // see Orphans
	returned    LossList // deleted by a successful DeleteRecords, and served again
	turned      []turned // by stops, in order; copied before it is changed

	deletedAgain LossList // of returned: a successful DeleteRecords has covered them since they last returned
	returnedRead LossList // what consumers have received at the offsets of returned
}

// Judged reports whether there is a loss to account for: a stop was completed, the active cluster became a mirror, or records
// are gone without explanation.
func (x *Losses) Judged(pt *Part) bool {
	return len(x.Failovers)+len(x.Unexplained.All()) > 0 || x.Authority != NoCluster && pt.In[x.Authority].Era > 0
}

// departure is the last failover that took the charge from a cluster. What this one's log holds from an offset on, or
// took in a leader epoch above the one it had then, the cluster in charge may not have.
type departure struct {
	Known bool
	To    id.Cluster
	from  int64
	epoch int32
}

// covers tells whether the batch stood beyond the boundary of the failover, or was taken after it.
func (d departure) covers(b *record.Batch) bool {
	return d.Known && (b.Last >= d.from || b.LeaderEpoch > d.epoch)
}

// Departure is how cluster c left the charge, if it did. An undone failover took it from its destination, which may have had
// records of its own below the boundary, if it was stopped before its log was aligned.
func (x *Losses) Departure(c id.Cluster) departure {
	for i := len(x.Failovers) - 1; i >= 0; i-- {
		switch f := &x.Failovers[i]; {
		case !f.Undone && f.Source == c:
			return departure{true, f.Destination, f.Common, f.sourceEpoch}
		case f.Undone && f.Destination == c:
			return departure{true, f.Source, f.Common, f.epoch}
		}
	}
	return departure{}
}

// recordFailover is called when STOPPED is stored. A stop whose STOPPED is stored twice is one failover.
func (pr *Production) recordFailover(pt *Part, cp *ClusterPart, c id.Cluster, index uint64) {
	l := pr.ledger
	st, x := cp.Stop, &pt.Loss
	f := Failover{Source: l.Metadata.SourceCluster(c, st.Mirror), Destination: c, Mirror: st.Mirror, Run: st.Run, Boundary: st.Boundary,
		Common: st.Boundary, SourceEnd: st.sourceEnd, PositionEpoch: cp.position.Epoch,
		sourceEpoch: st.SourceEpoch, epoch: cp.LeaderEpoch, entry: l.Mirrors.addEntry(cp, st.Mirror).Number, began: max(st.Index, st.stepped)}
	again := x.sameStop(&f, cp.Began)
	if again >= 0 && again < len(x.Failovers)-1 {
		return // the operator has stopped another cluster since
	}
	if again >= 0 {
		x.Failovers = x.Failovers[:again:again]
	} else {
		l.Records.noteMissedConfigs(pt, c, f.Source)
	}
	var source *Shadow
	if f.Source != NoCluster {
		f.SourceDeleted = !pt.In[f.Source].Registered
		f.ByDeletion = f.SourceDeleted && l.Topology.StopsDeleted
		source = l.Logs.OfCluster(pt, f.Source)
		pt.In[f.Source].failedOver()
		l.Histories.recordWiped(pt, &f, index)
	}
	own := l.Logs.OfCluster(pt, c)
	if source != nil && own != nil {
		f.Common = l.Logs.CommonEnd(own, source, f.Boundary, cp.Aligned)
		if d := x.Departure(c); !cp.Aligned && d.Known && d.To == f.Source {
			f.Common = min(f.Common, d.from) // as when c left the charge; the source's log start may hide by now what differs
		} else if d := x.departureTo(c, f.Source); !cp.Aligned && source.Start > own.Start {
			f.Common = min(f.Common, max(d.from, own.Start)) // likewise, with a third cluster in between
		}
	}
	x.Failovers = append(x.Failovers, f)
	pr.recordPromotion(pt)
	if source != nil && own != nil && f.Boundary >= 0 {
		pr.recordUnmirrored(pt, &x.Failovers[len(x.Failovers)-1], own, source, st.sourceStood)
	}
}

// recordWiped records the batches that the destination of f lacks as damage, if the source has lost them with its disks. The failover
// has then left nothing behind, whether or not the source ever restarts. index is that of the present event.
func (hs *Histories) recordWiped(pt *Part, f *Failover, index uint64) {
	from, to := pt.In[f.Source], pt.In[f.Destination]
	if !from.isWiped(&from.Registration) {
		return
	}
	for _, x := range from.History.Batches {
		if x.Held && x.Committed > 0 && x.Last >= f.Boundary && !to.History.Holds(x.Batch) {
			why := from.Excuse + " removed " + spell.Batch(x.Batch) + " of " + hs.ledger.Where(pt, f.Source)
			from.History.Damage(x.Batch, index, why)
			hs.noteDamage(pt, why)
			pt.Loss.faulted.Add(f.Source, x.Batch)
		}
	}
}

// sameStop is the index of the failover that is of the same stop as f, -1 if there is none. Runs of an entry only go up, so it is
// the last one of that entry, if any. A coordinator that has lost the entry numbers its runs from the start again, so a failover from
// before the event runBegan is of another stop.
func (x *Losses) sameStop(f *Failover, runBegan uint64) int {
	for i := len(x.Failovers) - 1; i >= 0; i-- {
		if o := &x.Failovers[i]; o.Destination == f.Destination && o.entry == f.entry {
			if o.Run == f.Run && o.began >= runBegan {
				return i
			}
			break
		}
	}
	return -1
}

// recordUnmirrored accounts for the batches that the source had below offset stood and the destination lacks. From the offset at
// which the logs part they were not mirrored yet. A batch that is missing below that offset is unexplained, provided that the source
// has confirmed the destination's log since either of them last lost records.
func (pr *Production) recordUnmirrored(pt *Part, f *Failover, own, source *Shadow, stood int64) {
	x, to := &pt.Loss, pt.In[f.Destination]
	for i := range source.Log {
		b := source.Log[i].Now
		if b == nil || to.History.Holds(b) || b.Last < own.Start && pr.ledger.Histories.WasBelowLogStart(pt, b) {
			continue
		}
		if !to.Aligned || to.departed >= 0 && b.Base >= to.departed || f.SourceEnd >= 0 && b.Base >= f.SourceEnd {
			f.Common = min(f.Common, b.Base)
		}
		switch {
		case b.Last >= f.Common:
			if b.Base < stood {
				x.Lost.Add(f.Source, b)
				x.Lost.blame(f.Source, b, len(x.Failovers)-1)
			}
		case pr.ledger.Histories.DamageTo(depend.At(f.Destination, pt.ID).Log(committed.Offsets(b.Base, b.Last))) != "":
			x.faulted.Add(f.Source, b)
		case !pt.anywhere(b, func(y committed.Batch) bool { return y.Emptied }):
			x.Unexplained.Add(f.Source, b)
		}
	}
}

// recordDeparture takes in that the leader of cluster c has cut its own log to end, or was elected uncleanly with a log of that end.
// Until its mirrors hear from it again, they do not know what it takes from there on, wherever their logs begin.
func (pr *Production) recordDeparture(pt *Part, c id.Cluster, end int64) {
	for o, cp := range pt.In {
		if pr.ledger.Mirrors.RunningFrom(cp, id.Cluster(o)) == c && (cp.departed < 0 || end < cp.departed) {
			cp.setDeparture(end)
		}
	}
}

// setAuthority puts cluster c in charge. What an earlier failover had lost, or its stop or a failback had cut elsewhere, is
// not gone any more where c holds it: it may never have been aligned to the cluster that was in charge before. If it did
// not take over from that one, as in a fan-out, what that one alone held is gone again.
func (pr *Production) setAuthority(pt *Part, c id.Cluster, tookOver bool) {
	x := &pt.Loss
	var before *Shadow
	if x.Authority != NoCluster {
		before = pr.ledger.Logs.OfCluster(pt, x.Authority)
	}
	x.Authority = c
	final := pr.ledger.Logs.OfCluster(pt, c)
	for _, list := range x.Gone() {
		list.Release(before, final, tookOver)
		if final != nil {
			list.Drop(final.Mirrors)
		}
	}
}

// Gone are the lists of what no log that counts holds.
func (x *Losses) Gone() []*LossList {
	return []*LossList{&x.Lost, &x.CutByStop, &x.Discarded, &x.Unexplained, &x.faulted, &x.owed}
}

// TakenAgain takes in that the leader of cluster c appends b, produced or mirrored. What a failover had listed may be tried again
// in the log in charge, at the offset that it had: a leader may have crashed before its followers had it.
func (x *Losses) TakenAgain(c id.Cluster, b *record.Batch) {
	if c != x.Authority {
		return
	}
	for _, list := range x.Gone() {
		list.Drop(func(o *record.Batch) bool { return SameRecords(o, b) })
	}
}

// beginAligning takes in that the leader of cluster c enters a state in which its log follows its mirror's source. If c is in charge
// by a failover from that source, and the source has not begun to follow c since, the failover is undone: the source is in charge
// as before, and what was not mirrored at the stop is going to be.
//
// A PREPARING that is merely stored undoes nothing. It may never be committed, and until it is, the partition reads as STOPPED: where
// the operator has stopped it again meanwhile, the old source is not refused (D20), and discards what it took after the failover.
func (pr *Production) beginAligning(pt *Part, cp *ClusterPart, c id.Cluster, entering typed.StateEntered) {
	x, source := pr.ledger.Mirrors.addEntry(cp, entering.Mirror), pr.ledger.Metadata.SourceCluster(c, entering.Mirror)
	over := x.state == record.Stopped && entering.Run <= x.Run
	if cp.Begun || over || source == NoCluster || !followsSource(entering.State) {
		return
	}
	cp.beginAlignment()
	pr.recordFollowing(pt, c, source)
}

// involves reports whether cluster c has taken part in a failover.
func (x *Losses) involves(c id.Cluster) bool {
	return slices.ContainsFunc(x.Failovers, func(f Failover) bool { return f.Source == c || f.Destination == c })
}

// between returns the index of the latest failover between two clusters, in either direction, or -1.
func (x *Losses) between(a, b id.Cluster) int {
	for i, f := range slices.Backward(x.Failovers) {
		if f.Source == a && f.Destination == b || f.Source == b && f.Destination == a {
			return i
		}
	}
	return -1
}

// departureTo is where the log of c and that of other parted, by the latest failover between the two.
func (x *Losses) departureTo(c, other id.Cluster) departure {
	i := x.between(c, other)
	if i < 0 {
		return departure{}
	}
	f := &x.Failovers[i]
	if f.Source == c {
		return departure{true, other, f.Common, f.sourceEpoch}
	}
	return departure{true, other, f.Common, f.epoch}
}

// followsSource tells whether a log follows its mirror's source in that state.
func followsSource(s record.State) bool {
	switch s {
	case record.Preparing, record.EpochFencing, record.UleRecovery, record.Mirroring, record.Pausing, record.Paused:
		return true
	}
	return false
}

// align keeps the last answer of each run.
func (x *Losses) align(a Alignment) {
	n := len(x.alignments)
	if n > 0 {
		if last := &x.alignments[n-1]; last.Cluster == a.Cluster && last.Mirror == a.Mirror && last.Run == a.Run {
			x.alignments = x.alignments[: n-1 : n-1]
		}
	}
	x.alignments = append(x.alignments, a)
}

// list enters a batch that cluster c has lost under the heading of its fate.
func (pt *Part) list(c id.Cluster, b *committed.Batch) {
	x := &pt.Loss
	list := [...]*LossList{committed.CutByStop: &x.CutByStop, committed.Recopied: &x.Recopied, committed.Trimmed: &x.trimmed,
		committed.Discarded: &x.Discarded, committed.Followed: &x.Followed, committed.Faulted: &x.faulted,
		committed.Unexplained: &x.Unexplained}[b.Fate]
	if list == nil || b.Fate >= committed.Faulted && pt.activeHolds(c, b.Batch) {
		return
	}
	g, leader := Loss{Cluster: c, Batch: b.Batch}, &pt.In[c].newestLeader
	g.afterFailover = b.Fate == committed.Faulted && !leader.lostBeforeFailover.Has(leader.node) && g.isIn(x.leftByFailovers())
	if list.add(g); b.Fate == committed.Recopied && x.answersFor(c) {
		x.owed.Add(c, b.Batch)
	}
}

// activeHolds reports whether a cluster other than c is the active one and has b.
func (pt *Part) activeHolds(c id.Cluster, b *record.Batch) bool {
	active := pt.Loss.Authority
	return active != NoCluster && active != c && pt.In[active].History.Holds(b)
}

// Accounts tells whether the report has the batch under a heading that says that it is gone, and how. A record is unique
// in a run, and its copies stand at one offset, so it does not matter from whose log it went.
func (x *Losses) Accounts(b *record.Batch) bool {
	return x.Lost.Named(b) || x.Discarded.Named(b) || x.CutByStop.Named(b) || x.trimmed.Named(b)
}

// Mirrors tells whether the log holds b's records at b's offsets; ids and epoch may differ (D8, D9).
func (s *Shadow) Mirrors(b *record.Batch) bool {
	x := s.At(b.Base)
	return x != nil && SameRecords(x.Batch, b)
}

// SameRecords tells whether two batches hold the same records at the same place, compaction apart. A record is unique in a
// run, so the first and the number of them tell.
func SameRecords(a, b *record.Batch) bool { return committed.SameRecords(a, b) }
