package ledger

import (
	"cmp"
	"math"
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/internal/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ClusterPart is one partition on one cluster.
type ClusterPart struct {
	Registered                  bool
	Leader                      id.Node
	LeaderEpoch, partitionEpoch int32
	ElectedIn                   int32 // the leader epoch since which Leader has led without interruption
	ISR                         id.Set
	replicas                    id.Set
	eligible, lastKnown         id.Set // the eligible leader replicas and the last known leader (KIP-966)
	Reassigning                 bool

	History committed.History
	holder  holder

	deleting     []deletion // never changed in place
	highestStart int64      // the highest log start offset that a leader has had

	// The latest fault outside the fault model. It excuses only the damage that History records.
	ExcusedBelow int32 // it deposed the leaders of lower epochs
	Excuse       string
	ExcusedAt    uint64 // index of its event
	dark         id.Set // replicas that may be elected cleanly, although they may have lost writes and have not caught up again

	wasCorrupt   bool // corrupt has been above 0
	corrupt      int  // batches on disks of which a bit is not as it was written
	Mirrors      []MirrorEntry
	proposed     []event.Event // stored states that have not taken effect; never changed in place
	State        record.State  // committed last, over all mirrors
	committed    bool          // PREPARING of a run is committed, and STOPPED is not: clients must not be acknowledged
	position     MirrorPosition
	recalled     MirrorPosition // what this cluster's own last stop recorded, where alignment goes by it too (D22)
	ForgottenEnd int64          // the highest failover offset whose LME was deleted with its mirror
	looked       lookedUp       // the answer to the last position lookup
	Failure      failure
	retry        retry
	unmirrored   id.Set        // the leaders that had records when their last lookup found no LME
	recovering   recovery      // the latest request
	recovered    uint64        // the event that called the latest successful one
	moved        uint64        // the event at which the state last changed
	Described    []Description // newest last
	Heard        Heard
	Probe        probe
	Halted       bool  // the mirror fetcher was removed, and not started again
	refused      bool  // the state write that was called last was answered with an error
	Ignored      uint8 // divergences heard since then
	Leaving      int32 // the leader epoch in which the leader asked to store another state that it has not entered yet, or -1

	// Eras. The present one takes local batches of leader epochs from eraFloor on; ended is the highest epoch that an
	// earlier one has used.
	Era          int32
	born         int32  // the first one of the topic: another of that id was deleted before
	Mirrored     bool   // PREPARING of a run has taken effect, and STOPPED has not
	Began        uint64 // index of the event at which that PREPARING took effect
	Begun        bool   // a leader has begun to align the log in that run: the state was committed first, unless D17 or D29 is otherwise
	Fenced       bool   // a leader has begun its action: it takes no client writes until STOPPED is stored
	Copy         bool   // a current leader has truncated to the LME since then, so the source decides the transactions in the log
	followed     bool   // MIRRORING of the last run is committed: the replicas have followed what its source had agreed to
	Aligned      bool   // in the last run a fetch of the leader was answered without divergence by that of the source
	departed     int64  // from where the source's leader has cut its log since it last confirmed this one's; -1: it has not
	EraFloor     int32
	eraMax       int32
	eraIndex     uint64 // of the event that raised eraMax
	Ended        int32
	EndedBy      uint64
	Stop         stop
	PreviousStop uint64        // Stop.Index of the last earlier run that was aligned; if none was, Began of the first
	stopStep     uint8         // 1 + the step of the stop sequence that was done last, while STOPPING is committed; 0: none
	Reset        *record.Batch // the newest MIRROR_PID_RESET of a stop of this cluster; nil before the first
	resetIndex   uint64        // of the event that appended it
	lostState    string        // the fault that has rolled the stored state back since then, if any

	Pending  []Op // client operations that have not returned, oldest first
	Acked    []Ack
	decided  []decision // by its transaction coordinator, and still open in the log; copied before it is changed
	commits  []commit   // of transactions with batches in acked; appended to or cut, never changed in place
	ackedEnd int64      // the end of the highest append that was acknowledged with acks=all in this era

	// Past lists the committed batches that some replica has truncated, lost or deleted, until they are below every log start offset.
	// No checker reads it: History also gives their fates.
	Past []committed.Batch
}

// stop is what the ledger knows of the last stop of a partition.
type stop struct {
	Active      bool
	Mirror      id.Mirror
	Run         int32
	Index       uint64 // of the event by which it began
	floor       int32  // the leader epoch in which it began
	began       id.Set // the brokers that have appended a batch of their own since
	Boundary    int64  // the log end before the first own batch
	Fixed       bool   // the first own batch is there
	sourceEnd   int64  // the log end of the source's leader at the first step; -1 if it has not come yet, or nobody led
	sourceStood int64  // that of the source's log then, whoever led; -1 if it has not come yet, or there was none
	SourceEpoch int32  // the source's leader epoch when it began; -1 if the source is not known
}

// Cancelled reports whether the last run ended before its log was aligned, and committed no reset marker. It can end without a
// stop, when its states are lost and an earlier STOPPED is in force again.
func (cp *ClusterPart) Cancelled() bool {
	if cp.Aligned || cp.resetIndex <= max(cp.Stop.Index, cp.Began) {
		return !cp.Aligned
	}
	reset := cp.History.Find(cp.Reset)
	return reset != nil && reset.Committed == 0
}

// Leaves tells whether b lies at or beyond the boundary of the stop, which is known.
func (s *stop) Leaves(b *record.Batch) bool { return s.Fixed && b.Base >= s.Boundary }

// Heard is what the destination leader has heard last from the source.
type Heard struct {
	Node        id.Node
	LeaderEpoch int32
	Source      id.Node
	SourceEpoch int32  // the source leader epoch that the fetch named
	End         int64  // the source's high watermark
	Version     uint64 // of the source's log when it answered; 0 if that is not known
	Known       bool
}

// probe is the last answer that a source leader gave to this partition's mirror fetcher.
type probe struct {
	Source    id.Node
	Version   uint64 // of the source's log when it answered
	Cuts      uint64 // how often the source's log had been cut then
	Offset    int64
	Epoch     int32 // the last fetched epoch
	Diverging bool
	Applied   bool // the fetcher has heard a divergence since
}

func newClusterPart() *ClusterPart {
	return &ClusterPart{Leader: id.None, LeaderEpoch: -1, Leaving: -1, ExcusedBelow: -1, eraMax: -1, Ended: -1, departed: -1,
		Heard: Heard{Node: id.None}, Probe: probe{Source: id.None}, position: unknownPosition, holder: holder{node: id.None, epoch: -1}}
}

// Incarnation changes whenever the topic is deleted on this cluster.
func (cp *ClusterPart) Incarnation() int32 { return cp.born }

// Current tells whether s is the replica of the leader that the metadata log names, and knows it.
func (cp *ClusterPart) Current(n id.Node, s *Shadow) bool {
	return cp.Leader == n && s != nil && s.Role == Leading && s.LeaderEpoch == cp.LeaderEpoch
}

// Electable returns the replicas that can become the leader without an unclean election, now or once the ISR is empty.
func (cp *ClusterPart) Electable() id.Set {
	return cmp.Or(cp.ISR|cp.eligible, cp.lastKnown) & cp.replicas
}

// Candidates returns the ISR and the eligible leader replicas. Unlike the last known leader, they must have every committed batch.
func (cp *ClusterPart) Candidates() id.Set { return (cp.ISR | cp.eligible) & cp.replicas }

// DamagePending reports whether no leader has taken over since the latest fault outside the fault model, so that History may not
// list all of its damage yet.
func (cp *ClusterPart) DamagePending() bool { return cp.holder.unclean || cp.holder.dark }

// darken records that some brokers may have lost writes. If no electable replica is intact, durability is no longer promised.
func (cp *ClusterPart) darken(brokers id.Set, index uint64) {
	cp.dark = (cp.dark | brokers) & (cp.ISR | cp.eligible | cp.lastKnown)
	if electable := cp.Electable(); electable != 0 && electable&^cp.dark == 0 {
		cp.ExcusedBelow, cp.ExcusedAt, cp.holder.dark = cp.LeaderEpoch+1, index, true
		cp.Excuse = "loss of power or disk on every in-sync or eligible replica"
	}
}

// ResetSkipped describes the fault outside the fault model that rolled back the stored state, if the last stop then took the mirror
// for a cancelled start and appended no markers. Otherwise it returns "".
func (cp *ClusterPart) ResetSkipped() string {
	if cp.Mirrored && !cp.Stop.Active || !cp.Cancelled() {
		return ""
	}
	return cp.lostState
}

// ResetGone describes the fault outside the fault model because of which log s lacks the reset marker of the cluster's last stop,
// or returns "". Such a log still has the producer state from before the failover.
func (cp *ClusterPart) ResetGone(s *Shadow) string {
	if cp.Reset == nil || s == nil || s.Holds(cp.Reset) {
		return cp.ResetSkipped()
	}
	return cp.History.Fault(cp.resetIndex, func(b *record.Batch) bool { return b.Control == record.MirrorPidReset })
}

// foldReplica takes in what happened to one replica's log.
func (l *Ledger) foldReplica(e *event.Event) {
	if e.Kind == event.IntentSeen {
		i := l.TopicIndex(e.Partition.Topic)
		l.topicToChange(i).Seen[e.Node] = record.Desired(e.To)
		for _, pt := range l.Parts {
			if pt.Topic == i {
				l.weighSides(pt)
			}
		}
		return
	}
	pt := l.Part(e.Partition)
	s := l.shadow(pt, e.Node)
	switch e.Kind {
	case event.Appended:
		l.foldAppended(pt, s, e)
	case event.HighWatermark:
		l.Was.HW = s.HighWatermark
		s.show(e.Offset)
		l.track(pt, l.Cluster(e.Node), e).raised(s, l.Was.HW)
		if c := l.Cluster(e.Node); s.Start < pt.In[c].highestStart && l.leadsStanding(pt, e.Node) {
			pt.noteReturned(c, s, l.Was.HW)
		}
	case event.EpochAdded:
		x := Epoch{e.BatchEpoch, e.Offset}
		if l.Was.Epoch = NoEpoch; s.Role == NoRole || s.resumesEpoch(x) {
			s.rebuildEpoch(x)
		} else if s.NewestEpoch() != x {
			s.dropUnwritten(x.Epoch)
			l.Was.Epoch = s.NewestEpoch()
			s.addEpoch(x.Epoch, x.Start)
		}
	case event.FetchAnswered:
		l.foldFetchAnswered(pt, s, e)
	case event.Truncated:
		l.foldTruncated(pt, s, e)
	case event.StartMoved:
		l.track(pt, l.Cluster(e.Node), e).expired(s, s.moveStart(e.Offset))
		pt.In[l.Cluster(e.Node)].noteLogStart(s)
		l.forget(pt)
	case event.Compacted:
		l.foldCompacted(pt, s, e)
	case event.Refilled:
		l.foldRefilled(pt, s, e)
	case event.Recovered:
		l.Was.End = s.End
		l.Cut = s.recover(e.Offset, e.End)
		pt.In[l.Cluster(e.Node)].keepPast(l.Cut)
		l.Was.lostTail = s.LostEnd > 0
		s.forgetRole()
		if !l.Was.lostTail {
			cp := pt.In[l.Cluster(e.Node)]
			cp.dark = cp.dark.Without(e.Node)
		}
	case event.BecameLeader:
		l.foldBecameLeader(pt, s, e)
	case event.BecameFollower:
		s.forgetRole()
		s.Role, s.Leader, s.LeaderEpoch = Following, e.Peer, e.LeaderEpoch
		l.weighSides(pt)
	case event.ReplicaFailed, event.ReplicaRemoved:
		l.foldGone(pt, s, e)
	case event.ReplicaReported, event.EpochReported, event.ProducerReported:
		l.Report.add(e)
		if l.Report.reloaded && l.Report.Complete(e.Node) {
			s.reloadTransactions(l.Report.Producers, e)
		}
	}
}

func (l *Ledger) foldBecameLeader(pt *Part, s *Shadow, e *event.Event) {
	t := l.track(pt, l.Cluster(e.Node), e)
	s.Role, s.Leader, s.LeaderEpoch = Leading, e.Node, e.LeaderEpoch
	s.show(e.End)
	t.cp.lowerFloors(s.End)
	s.deleted = s.deleted || t.cp.born > 0 && e.LeaderEpoch > t.cp.LeaderEpoch
	if h := &t.cp.holder; !s.deleted && e.LeaderEpoch >= h.epoch {
		t.takeOver(e.Node, e.LeaderEpoch)
		t.raised(s, 0)
		t.cp.noteLogStart(s)
		pt.noteReturned(t.c, s, 0)
		h.unclean, h.dark = false, false
		s.LostEnd, t.cp.dark = 0, t.cp.dark.Without(e.Node) // what it lacks has a fate now
	}
	l.weighSides(pt)
}

// foldGone takes in that a replica is there no more, for good or until its broker starts again.
func (l *Ledger) foldGone(pt *Part, s *Shadow, e *event.Event) {
	if s.forgetRole(); e.Kind == event.ReplicaRemoved {
		if h := &pt.In[l.Cluster(e.Node)].holder; h.node == e.Node && !s.deleted {
			h.removedStart = max(h.removedStart, s.Start)
		}
		s.remove()
	}
	if reassigned := e.Cause == 1; e.Kind == event.ReplicaRemoved && !reassigned {
		l.topicToChange(pt.Topic).Seen[e.Node] = record.WantNone // its image has no such topic
	}
	l.weighSides(pt)
}

func (l *Ledger) foldAppended(pt *Part, s *Shadow, e *event.Event) {
	b := e.Batch
	cp := pt.In[l.Cluster(e.Node)]
	l.Was.End, l.Was.FirstOwn = s.End, false
	lost := s.LostEnd > 0
	if b.Base < s.End {
		s.truncate(b.Base) // no log is written like that; the checkers say so
	}
	before := len(s.Log)
	origin, r := l.adopt(pt, e.Node, s, b, e.Index)
	s.Append(b, e.Index, e.At, &l.Topology)
	if origin != b {
		s.Log = s.Log[:len(s.Log)-1]
		s.Push(origin, b, r, e.Index, &l.Topology)
	}
	l.track(pt, l.Cluster(e.Node), e).appended(s, before)
	if lost && s.LostEnd == 0 {
		cp.dark = cp.dark.Without(e.Node)
	}
	switch event.Origin(e.Cause) {
	case event.FromInternal:
		if len(b.States) > 0 {
			l.Nodes[e.Node].States = &pt.ID
		}
		return
	case event.FromClient:
		cp.stored(b, s.deleted)
		s.Log[len(s.Log)-1].Produced = true
	case event.FromStop:
		if b.Control == record.Abort && l.leadsStanding(pt, e.Node) {
			l.abortedByStop(pt, cp, l.Cluster(e.Node), s, b.Base)
		}
	case event.FromCoordinator:
		if b.Control == record.Commit {
			pt.Loss.committedAtSource(l.Cluster(e.Node), s)
		}
	default:
		return
	}
	if e.LeaderEpoch < cp.EraFloor {
		return // a leader of an earlier era that does not know yet that it was deposed
	}
	if b.LeaderEpoch > cp.eraMax {
		cp.eraMax, cp.eraIndex = b.LeaderEpoch, e.Index
	}
	if b.Control == record.MirrorPidReset {
		cp.Reset, cp.resetIndex, cp.lostState = b, e.Index, ""
	}
	if st := &cp.Stop; st.Active && !st.began.Has(e.Node) {
		l.Was.FirstOwn = true
		st.began = st.began.With(e.Node)
		if !st.Fixed {
			st.Boundary, st.Fixed = b.Base, true
		}
	}
}

func (l *Ledger) foldTruncated(pt *Part, s *Shadow, e *event.Event) {
	cp := pt.In[l.Cluster(e.Node)]
	l.Was.End, l.startBefore = s.End, s.Start
	l.endedInGap = len(s.Log) > 0 && s.Log[len(s.Log)-1].Now == nil
	cause := event.TruncateCause(e.Cause)
	if cause == event.RestartedAt {
		l.Cut = s.restart(e.Offset)
	} else {
		l.Cut = s.truncate(e.Offset)
	}
	l.track(pt, l.Cluster(e.Node), e).truncated(s, l.Cut)
	pt.In[l.Cluster(e.Node)].keepPast(l.Cut)
	first := slices.IndexFunc(l.Cut, func(x Entry) bool { return x.Batch.Last >= e.Offset }) // a restart also drops what is below
	if l.thinned = first >= 0 && l.Cut[first].missesFrom(max(e.Offset, l.startBefore)); l.thinned {
		l.cleaned = l.Cut[first].Cleaned
	}
	l.recordOrphans(pt, l.Cluster(e.Node), s, l.Cut)
	l.Cut = There(l.Cut)
	if s.Role == Leading {
		cp.lowerFloors(s.End)
	}
	cp.Copy = cp.Copy || cause == event.AlignedToLME && cp.Current(e.Node, s)
	if cause == event.AlignedToLME && cp.looked.known {
		pt.Loss.align(cp.looked.alignment)
		cp.looked.known = false
	}
	if cp.holder.node == e.Node {
		l.recordDeparture(pt, l.Cluster(e.Node), s.End)
	}
}

// lowerFloors takes note that a leader's log ends at end: a batch that is under way may be appended there.
func (cp *ClusterPart) lowerFloors(end int64) {
	for i := range cp.Pending {
		cp.Pending[i].Floor = min(cp.Pending[i].Floor, end)
	}
}

func (l *Ledger) foldFetchAnswered(pt *Part, s *Shadow, e *event.Event) {
	switch event.Fetcher(e.From) {
	case event.MirrorFetcher:
		if c := l.Cluster(e.Peer); c != NoCluster && e.To == codes.OK {
			cp := pt.In[c]
			l.Was.Probe = cp.Probe
			cp.Probe = probe{Source: e.Node, Version: s.Version, Cuts: s.Cuts, Offset: e.Offset, Epoch: e.BatchEpoch,
				Diverging: e.Cause == 1}
		}
	case event.Consumer:
		l.Was.Resumed = resumed{}
		if int(e.Peer) < len(l.Clients) {
			r := l.client(e.Peer).read(pt.Slot, l.Cluster(e.Node))
			if repeated := r.server == e.Node && r.offset == e.Offset && r.offset < r.high; !repeated {
				r.cuts = s.Cuts // after a duplicate fetch, either response may be the one that the consumer reads
			}
			r.server, r.offset = e.Node, e.Offset
			r.high, r.stable = s.HighWatermark, s.LastStable()
			if e.To == codes.OffsetOutOfRange && l.client(e.Peer).group {
				l.ReadsOfGroup(e.Peer, pt.Slot).at(l.Cluster(e.Node)).resets = true
			}
			if empty := e.Offset >= r.high || r.committed && e.Offset >= r.stable; empty && r.next == e.Offset && !r.left {
				l.foldGroupPolled(pt, s, e)
			}
		}
	}
}

// startMirroring ends the era of local writing: the cluster is going to be aligned to another one.
func (cp *ClusterPart) startMirroring() {
	cp.Era++
	if cp.Aligned {
		cp.PreviousStop = max(cp.PreviousStop, cp.Stop.Index)
	} else if cp.Stop.Active && cp.PreviousStop == 0 { // a stop before alignment records no LME
		cp.PreviousStop = cp.Began
	}
	cp.Mirrored, cp.Aligned, cp.followed, cp.departed = true, false, false, -1
	if cp.eraMax > cp.Ended {
		cp.Ended, cp.EndedBy = cp.eraMax, cp.eraIndex
	}
	cp.eraMax, cp.EraFloor = -1, math.MaxInt32
	cp.Stop, cp.Copy = stop{}, false
	cp.ackedEnd = 0
}
