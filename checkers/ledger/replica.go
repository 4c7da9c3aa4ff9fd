package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// foldReplica applies an event of a replica on the broker e.Node.
func (ls *Logs) foldReplica(e *event.Event) {
	l := ls.ledger
	if e.Kind == event.IntentSeen { // it is about a topic, and must not create a replica
		l.Metadata.foldIntentSeen(e.Node, typed.AsIntentSeen(e))
		return
	}
	pt := l.addPart(e.Partition)
	s := ls.addReplica(pt, e.Node)
	c := l.Cluster(e.Node)
	switch e.Kind {
	case event.Appended:
		ls.foldAppended(pt, s, e)
	case event.HighWatermark:
		l.Was.HW = s.HighWatermark
		s.show(typed.AsHighWatermark(e).HighWatermark)
		l.Histories.track(pt, c, e).raised(s, l.Was.HW)
		if s.Start < pt.In[c].highestStart && ls.holdsClusterLog(pt, e.Node) {
			pt.noteReturned(c, s, l.Was.HW)
		}
	case event.EpochAdded:
		ls.foldEpochAdded(s, typed.AsEpochAdded(e))
	case event.FetchAnswered:
		switch fetch := typed.AsFetchAnswered(e); fetch.Fetcher {
		case event.MirrorFetcher:
			ls.foldAnswerToMirror(pt, s, e.Node, fetch)
		case event.Consumer:
			ls.foldAnswerToConsumer(pt, s, e.Node, fetch)
		}
	case event.Truncated:
		ls.foldTruncated(pt, s, e)
	case event.StartMoved:
		ls.foldStartMoved(pt, s, e)
	case event.Compacted:
		l.Records.bookkeeper(pt).compacting(c, s, typed.AsCompacted(e))
		ls.foldCompacted(pt, c, s, typed.AsCompacted(e))
	case event.Refilled:
		ls.foldRefilled(pt, s, e)
	case event.Recovered:
		ls.foldRecovered(pt.In[c], s, e.Node, typed.AsRecovered(e))
	case event.TransactionForgotten:
		s.forgetTransaction(typed.AsTransactionForgotten(e))
	case event.BecameLeader:
		ls.foldBecameLeader(pt, s, e)
	case event.BecameFollower:
		follower := typed.AsBecameFollower(e)
		s.forgetRole()
		s.Role = Following
		s.Leader, s.LeaderEpoch = follower.Leader, follower.LeaderEpoch
		pt.In[c].adopt(s)
		l.Mirrors.weighSides(pt)
	case event.ReplicaFailed:
		s.forgetRole()
		l.Mirrors.weighSides(pt)
	case event.ReplicaRemoved:
		ls.foldReplicaRemoved(pt, s, e.Node, typed.AsReplicaRemoved(e))
	case event.ReplicaReported, event.EpochReported, event.ProducerReported:
		ls.Report.add(e)
		if ls.Report.reloaded && ls.Report.Complete(e.Node) {
			s.reloadOrphans(ls.Report.orphans, e)
			s.reloadTransactions(ls.Report.Producers, e)
		}
	}
	if pt.In[c].wasCorrupt {
		s.endRemovedCorruptions(l.Outages, e)
	}
}

// foldStartMoved advances the log start offset of s, and forgets what no replica has any more.
func (ls *Logs) foldStartMoved(pt *Part, s *Shadow, e *event.Event) {
	l := ls.ledger
	c, start := l.Cluster(e.Node), typed.AsStartMoved(e).LogStart
	l.Records.bookkeeper(pt).startMoving(e.Node, s, start)
	if s.Compacted && s.Role == Leading {
		s.former = formerLog{entries: slices.Clone(s.Log), start: s.Start}
	}
	deleted := s.moveStart(start)
	l.Histories.track(pt, c, e).expired(s, deleted)
	pt.In[c].noteLogStart(s)
	l.Histories.forget(pt)
}

// foldEpochAdded adds an entry to the leader epoch cache of s. Was.Epoch is the previous entry, or NoEpoch if the entry is rebuilt
// or repeated.
func (ls *Logs) foldEpochAdded(s *Shadow, added typed.EpochAdded) {
	entry := Epoch{Epoch: added.Epoch, Start: added.Start}
	ls.ledger.Was.Epoch = NoEpoch
	if s.Role == NoRole || s.resumesEpoch(entry) {
		s.rebuildEpoch(entry)
	} else if s.NewestEpoch() != entry {
		s.dropUnwritten(entry.Epoch)
		ls.ledger.Was.Epoch = s.NewestEpoch()
		s.addEpoch(entry.Epoch, entry.Start)
	}
}

// foldRecovered limits s to the offsets that its broker found on disk. A log that comes back whole is no longer suspected of lost writes.
func (ls *Logs) foldRecovered(cp *ClusterPart, s *Shadow, broker id.Node, recovered typed.Recovered) {
	ls.ledger.Was.End = s.End
	ls.ledger.Cut = s.recover(recovered.LogStart, recovered.LogEnd)
	isWhole := s.LostEnd == 0
	s.forgetRole()
	if isWhole {
		cp.trust(broker)
	}
}

// foldBecameLeader makes s a leader. Its log becomes the cluster's, unless its topic is deleted or a newer leader has taken over.
func (ls *Logs) foldBecameLeader(pt *Part, s *Shadow, e *event.Event) {
	l := ls.ledger
	leader := typed.AsBecameLeader(e)
	t := l.Histories.track(pt, l.Cluster(e.Node), e)
	s.Role = Leading
	s.Leader, s.LeaderEpoch = e.Node, leader.LeaderEpoch
	s.show(leader.HighWatermark)
	t.cp.lowerFloors(s.End)
	t.cp.adopt(s)
	s.deleted = s.deleted || t.cp.born > 0 && leader.LeaderEpoch > t.cp.LeaderEpoch
	if !s.deleted && leader.LeaderEpoch >= t.cp.newestLeader.epoch {
		t.takeOver(e.Node, leader.LeaderEpoch)
		t.raised(s, 0)
		t.cp.noteLogStart(s)
		pt.noteReturned(t.c, s, 0)
		t.cp.leaderTookOver(e.Node, &t.cp.Registration)
		s.LostEnd = 0 // what it lacks has a fate now
	}
	l.Mirrors.weighSides(pt)
}

// foldReplicaRemoved empties the log s, which its broker has deleted after a reassignment or with the topic.
func (ls *Logs) foldReplicaRemoved(pt *Part, s *Shadow, broker id.Node, removed typed.ReplicaRemoved) {
	l := ls.ledger
	s.forgetRole()
	pt.In[l.Cluster(broker)].replicaRemoved(broker, s)
	s.remove()
	if !removed.Reassigned {
		l.Metadata.forgetSeen(pt.Topic, broker)
	}
	l.Mirrors.weighSides(pt)
}

// foldAppended adds a batch to s. A leader's own batch, written for a producer, a transaction or a stop, also updates the
// leader epochs of the cluster's era, its reset marker and the failover offset of its last stop.
func (ls *Logs) foldAppended(pt *Part, s *Shadow, e *event.Event) {
	l := ls.ledger
	appended := typed.AsAppended(e)
	b := appended.Batch
	cp := pt.In[l.Cluster(e.Node)]
	l.Was.End = s.End
	lost := s.LostEnd > 0
	before := appendToShadow(l, pt, s, b, e)
	l.Histories.track(pt, l.Cluster(e.Node), e).appended(s, before, appended.Origin)
	replicated := appended.Origin == event.FromLeader && l.Log(s.Leader, pt.ID) != nil // a follower appends nothing new
	if !replicated && !pt.In[l.Cluster(e.Node)].mirrorsPastPromotion(e.Node, appended.Origin) {
		pt.book.Add(b, l.Production.actOf(l.Cluster(e.Node)), e)
	}
	if b.Control == record.Commit && appended.Origin == event.FromMirror {
		pt.bookMarker(l.Cluster(e.Node), b)
	}
	if s.deleted { // the broker has not heard of the topic's deletion yet
		for w := range pt.book.Of(b) {
			w.TopicDeleted |= book.Only(l.Cluster(e.Node))
		}
	}
	if lost && s.LostEnd == 0 {
		cp.trust(e.Node)
	}
	switch appended.Origin {
	case event.FromInternal:
		if len(b.States) > 0 {
			l.Metadata.storedStatesIn(pt, e.Node)
		}
		return
	case event.FromClient:
		if s.deleted {
			cp.appended(b, cp.born-1, false)
		} else {
			cp.appended(b, cp.Era, cp.committed)
		}
		s.Log[len(s.Log)-1].Produced = true
	case event.FromStop:
		if b.Control == record.Abort && ls.holdsClusterLog(pt, e.Node) {
			l.Records.abortedByStop(pt, cp, l.Cluster(e.Node), s, b.Base)
		}
	case event.FromCoordinator:
		if b.Control == record.Commit {
			pt.Loss.committedAtSource(l.Cluster(e.Node), s)
		}
	default:
		return
	}
	if appended.LeaderEpoch < cp.EraFloor {
		return // a leader of an earlier era that does not know yet that it was deposed
	}
	l.Was.FirstOwn = cp.wrote(e.Node, b, e.Index)
	if b.Control == record.MirrorPidReset {
		cp.setLostState("")
	}
}

// foldTruncated truncates s, or restarts it at a new offset. Cut is set to the removed entries that compaction had not emptied.
func (ls *Logs) foldTruncated(pt *Part, s *Shadow, e *event.Event) {
	l := ls.ledger
	truncation := typed.AsTruncated(e)
	c := l.Cluster(e.Node)
	cp := pt.In[c]
	l.Was.End, l.startBefore = s.End, s.Start
	l.endedInGap = len(s.Log) > 0 && s.Log[len(s.Log)-1].Now == nil
	if truncation.Cause == event.RestartedAt {
		l.Cut = s.restart(truncation.LogEnd)
	} else {
		l.Cut = s.truncate(truncation.LogEnd)
	}
	l.Histories.track(pt, c, e).truncated(s, l.Cut, truncation.Cause)
	first := slices.IndexFunc(l.Cut, func(x Entry) bool { return x.Batch.Last >= truncation.LogEnd }) // a restart also drops what is below
	l.cutInGap = first >= 0 && l.Cut[first].missesFrom(max(truncation.LogEnd, l.startBefore))
	if l.cutInGap {
		l.cleanedTo = l.Cut[first].Cleaned
	}
	l.Records.recordOrphans(pt, c, s, l.Cut)
	l.Cut = There(l.Cut)
	if s.Role == Leading {
		cp.lowerFloors(s.End)
	}
	if s.Role == Leading && s.End != l.Was.End {
		cp.leaderTruncated()
		s.TruncatedAt = e.At
	}
	if truncation.Cause == event.AlignedToLME {
		if cp.Current(e.Node, s) {
			cp.truncatedToLME()
		}
		if alignment, known := cp.takeLookup(); known {
			pt.Loss.align(alignment)
		}
	}
	if cp.newestLeader.node == e.Node {
		l.Production.recordDeparture(pt, c, s.End)
	}
}

// appendToShadow adds b to s, after the entries of a compaction gap that precedes it. It returns the index of the first new entry.
func appendToShadow(l *Ledger, pt *Part, s *Shadow, b *record.Batch, e *event.Event) (first int) {
	if b.Base < s.End {
		s.truncate(b.Base) // no log is written like that; the checkers say so
	}
	first = len(s.Log)
	original, removal := l.Logs.adopt(pt, e.Node, s, b, e.Index)
	s.Append(b, e.Index, e.At, &l.Topology)
	if original != b {
		s.Log = s.Log[:len(s.Log)-1]
		s.Push(original, b, removal, e.Index, &l.Topology)
	}
	s.Log[len(s.Log)-1].AppendedAt, s.TruncatedAt = e.At, 0
	return first
}

// foldAnswerToMirror keeps a source broker's response to a mirror fetch as the Probe of the destination cluster. s is the source
// broker's log. Errors are not kept.
func (ls *Logs) foldAnswerToMirror(pt *Part, s *Shadow, source id.Node, fetch typed.FetchAnswered) {
	destination := ls.ledger.Cluster(fetch.To)
	if destination == NoCluster || fetch.Code != wire.OK {
		return
	}
	ls.ledger.Was.Probe = pt.In[destination].sourceResponded(SourceResponse{
		Source:    source,
		Version:   s.Version,
		Cuts:      s.Cuts,
		Offset:    fetch.FetchOffset,
		Epoch:     fetch.LastFetchedEpoch,
		Diverging: fetch.Diverging,
	})
}

// foldAnswerToConsumer records the state of a broker's log s when it responds to a consumer. The consumer's next read is judged by it.
func (ls *Logs) foldAnswerToConsumer(pt *Part, s *Shadow, broker id.Node, fetch typed.FetchAnswered) {
	l := ls.ledger
	consumer, c := fetch.To, l.Cluster(broker)
	if int(consumer) >= len(l.Clients.ByNode) {
		return
	}
	r := l.Clients.add(consumer).read(pt.Slot, c)
	if repeated := r.server == broker && r.offset == fetch.FetchOffset && r.offset < r.high; !repeated {
		r.cuts = s.Cuts // after a duplicate fetch, either response may be the one that the consumer reads
	}
	r.server, r.offset = broker, fetch.FetchOffset
	r.high, r.stable = s.HighWatermark, s.LastStable()
	l.Groups.foldAnswerToReader(pt, s, broker, fetch)
}

// foldBrokerCrashed takes the roles of a node's replicas away. After a loss of writes, its logs are suspect until they have caught up.
func (ls *Logs) foldBrokerCrashed(n id.Node, crash typed.Crashed, index uint64) {
	l := ls.ledger
	for _, pt := range l.Parts {
		if s := pt.Replicas[n]; s != nil {
			s.forgetRole()
		}
		if cp := pt.In[l.Cluster(n)]; crash.Cause.LosesWrites() && n < id.MaxBrokers {
			cp.suspect(id.SetOf(n), &cp.Registration, index)
			if crash.Cause == event.DiskLost {
				cp.diskLost(n)
			}
		}
		l.Mirrors.weighSides(pt)
	}
}
