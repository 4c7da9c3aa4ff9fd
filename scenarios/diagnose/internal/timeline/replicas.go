package timeline

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// replicas records what is written to the logs of the partitions, and what leaves them.
type replicas struct {
	log            *Log
	highWatermarks map[Replica]int64
	leaderEnds     map[PartitionOn]leaderEnd
	lastResorts    lastResorts
}

func (r *replicas) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.PartitionChanged:
		r.lastResorts.noteChange(PartitionOn{l.Cluster(e.Node), e.Partition}, typed.AsPartitionChanged(e))
	case event.BecameLeader:
		r.followLeader(l, e)
	case event.Corrupted:
		if c := l.Cluster(e.Node); typed.AsCorrupted(e).Corrupt {
			r.log.noteOfLeader(l, e, Entry{Kind: Corrupted, Intact: l.Seek(e.Partition).In[c].ISR.Without(e.Node)})
		}
	case event.BatchSent:
		if b := typed.AsBatchSent(e).Batch; b != nil {
			r.log.note(e, Entry{Kind: Sent, Cluster: ledger.NoCluster, Group: e.Node, Batch: b})
		}
	case event.Appended:
		r.noteAppend(l, e)
	case event.Truncated:
		x := typed.AsTruncated(e)
		r.log.noteOfLeader(l, e, Entry{Kind: Truncated, From: x.LogEnd, To: x.LogEndBefore,
			ByStop: x.Cause == event.CutToLastStable, HighWatermark: r.highWatermarks[Replica{e.Node, e.Partition}]})
		r.followLeader(l, e)
	case event.HighWatermark:
		r.highWatermarks[Replica{e.Node, e.Partition}] = typed.AsHighWatermark(e).HighWatermark
	case event.StartMoved:
		x := typed.AsStartMoved(e)
		r.log.noteOfLeader(l, e, Entry{Kind: Expired, From: x.LogStartBefore, To: x.LogStart, ExpiredBy: record.RetentionMs})
	case event.Compacted:
		x := typed.AsCompacted(e)
		r.log.noteOfLeader(l, e, Entry{Kind: Expired, From: x.BaseOffset, To: x.End, ExpiredBy: record.CleanupPolicy})
	}
}

func (r *replicas) noteAppend(l *ledger.Ledger, e *event.Event) {
	x := typed.AsAppended(e)
	if x.Origin == event.FromClient {
		r.log.note(e, Entry{Kind: Written, Cluster: l.Cluster(e.Node), From: x.BaseOffset, To: x.LogEnd, Batch: x.Batch})
	} else if x.Batch != nil && x.Batch.Control == record.Commit {
		r.log.noteOfLeader(l, e, Entry{Kind: Committed, From: x.BaseOffset, To: x.LogEnd, Batch: x.Batch})
	}
	r.followLeader(l, e)
}

// leaderEnd is the log end offset of a partition's latest leader.
type leaderEnd struct {
	broker id.Node
	offset int64
}

// followLeader notes the offsets that a cluster loses when it gets a leader with a shorter log. e has changed a replica's log or role.
func (r *replicas) followLeader(l *ledger.Ledger, e *event.Event) {
	log := l.Log(e.Node, e.Partition)
	if log == nil {
		return
	}
	at := PartitionOn{l.Cluster(e.Node), e.Partition}
	latest := r.leaderEnds[at]
	switch leader, _ := l.Leader(at.Cluster, at.Partition); {
	case leader == e.Node:
		if latest.broker != e.Node {
			r.log.note(e, Entry{Kind: LeaderMoved, Cluster: at.Cluster})
		}
		if e.Kind == event.BecameLeader && log.End < latest.offset {
			r.log.note(e, Entry{Kind: LeftWithLeader, Cluster: at.Cluster, From: log.End, To: latest.offset, OldLeader: latest.broker,
				EmptyLeader: r.lastResorts.electedEmpty(at, e.Node, log)})
		}
		r.leaderEnds[at] = leaderEnd{e.Node, log.End}
	case e.Kind == event.Appended && log.Role == ledger.Leading && log.End > latest.offset: // it has yet to learn that it was replaced
		r.leaderEnds[at] = leaderEnd{e.Node, log.End}
	}
}

// lastResorts has the last known leader of each partition that lacks a leader or has just elected that one, unless it was eligible.
type lastResorts map[PartitionOn]id.Set

func (x lastResorts) noteChange(at PartitionOn, change typed.PartitionChanged) {
	switch {
	case change.ISR == 0:
		x[at] = change.LastKnownLeader &^ change.Eligible
	case change.Cause != event.CleanElection || change.ISR != x[at]:
		delete(x, at)
	}
}

// electedEmpty returns a new leader as a set if its log is empty and it was elected as the last known leader, or else the empty set.
func (x lastResorts) electedEmpty(at PartitionOn, leader id.Node, log *ledger.Shadow) id.Set {
	if log.End > 0 {
		return 0
	}
	return x[at] & id.SetOf(leader)
}
