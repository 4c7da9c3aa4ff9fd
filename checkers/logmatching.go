package checkers

import (
	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// logMatchingChecker compares logs where the protocol promises that they are equal. Correct replicas are never reported:
//
//   - a fetch may be answered long after it was sent, by a leader that was deposed: the logs are compared only when the
//     fetcher follows the answering leader in the same leader epoch and still ends where it fetched;
//   - an ISR member that lost the tail of its log with the power is shorter until it has caught up, and one that has
//     followed a cut is shorter than the next leader until that one cuts as well: only what both hold is compared, and
//     a short log counts only at the moment when the leader raises its high watermark over it, or when the member
//     itself drops committed records (keepsCommitted);
//   - a leader that the metadata log does not name any more is not compared with the ISR.
var logMatchingChecker = stateless{properties: []ID{LogMatching}, observe: checkLogMatching,
	kinds: []event.Kind{event.FetchAnswered, event.HighWatermark, event.BecameLeader, event.PartitionChanged, event.ReplicaReported, event.Recovered, event.Truncated,
		event.Refilled}}

func checkLogMatching(l *Ledger, e *event.Event, r *Reporter) {
	pt := l.Part(e.Partition)
	switch e.Kind {
	case event.FetchAnswered:
		if e.To == codes.OK && e.Cause == 0 && int(e.Peer) < len(pt.Replicas) && pt.Replicas[e.Peer] != nil {
			checkFetcher(l, pt, e, r)
		}
	case event.HighWatermark:
		checkInSync(l, pt, l.Cluster(e.Node), e, r, e.Offset > l.Was.HW)
	case event.BecameLeader, event.PartitionChanged:
		checkInSync(l, pt, l.Cluster(e.Node), e, r, false)
	case event.ReplicaReported:
		s := pt.Replicas[e.Node]
		checkOwnReport(l, pt, e, r, s, s.HighWatermark == e.ProducerID)
	case event.Recovered:
		checkOwnReport(l, pt, e, r, pt.Replicas[e.Node], true)
		keepsCommitted(l, pt, e, r)
	case event.Truncated:
		keepsCommitted(l, pt, e, r)
	case event.Refilled:
		checkRefill(l, pt, e, r)
	}
}

// checkFetcher compares a fetcher with the leader that answered it.
func checkFetcher(l *Ledger, pt *ledger.Part, e *event.Event, r *Reporter) {
	s, o := pt.Replicas[e.Node], pt.Replicas[e.Peer]
	if o.End != e.Offset {
		return
	}
	mirrored := event.Fetcher(e.From) == event.MirrorFetcher
	switch event.Fetcher(e.From) {
	case event.Follower:
		if o.Role != Following || o.Leader != e.Node || o.LeaderEpoch != e.LeaderEpoch || s.LeaderEpoch != e.LeaderEpoch {
			return
		}
	case event.MirrorFetcher:
		cp := pt.In[l.Cluster(e.Peer)]
		if !cp.Mirrored || !cp.Current(e.Peer, o) || !l.Topology.RewritesEpochs && !endsIn(o, e.BatchEpoch) {
			return
		}
	default:
		return
	}
	from := max(s.Start, o.Start)
	if from >= e.Offset {
		return
	}
	r.Exercised(LogMatching)
	if s.Equal(o, from, e.Offset, mirrored) {
		return
	}
	words, facts, events := l.Difference(pt, e.Node, e.Peer, from, e.Offset)
	r.Violated(LogMatching, Violation{Sentence: l.Replica(pt, e.Node) + " reported no divergence to " + l.Replica(pt, e.Peer) +
		" at fetch offset " +
		ledger.Num(e.Offset) + ", but their logs differ: " + words, Facts: facts, Events: events})
}

// endsIn tells whether epoch is what a fetcher with this log names as its last: the newest entry of its cache, or the
// epoch of its newest batch.
func endsIn(s *Shadow, epoch int32) bool {
	b := s.Newest()
	return s.NewestEpoch().Epoch == epoch || b != nil && b.LeaderEpoch == epoch || b == nil && epoch == -1
}

// checkInSync compares the ISR members with the leader below its high watermark; raised says that it has just moved up.
func checkInSync(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *Reporter, raised bool) {
	cp := pt.In[cl]
	n := cp.Leader
	if n == id.None || e.Kind != event.PartitionChanged && n != e.Node || int(n) >= len(pt.Replicas) {
		return
	}
	s := pt.Replicas[n]
	if !cp.Current(n, s) {
		return
	}
	for m, o := range pt.Replicas {
		if id.Node(m) == n || !cp.ISR.Has(id.Node(m)) || o == nil {
			continue
		}
		from, to := max(s.Start, o.Start), min(s.HighWatermark, o.End)
		if from < s.HighWatermark {
			r.Exercised(LogMatching)
		}
		if from < to && !s.Equal(o, from, to, false) {
			words, facts, events := l.Difference(pt, n, id.Node(m), from, to)
			r.Violated(LogMatching, Violation{Sentence: "ISR member " + l.Replica(pt, id.Node(m)) + " differs from leader " + l.Name(n) +
				" below the high watermark " + ledger.Num(s.HighWatermark) + ": " + words, Facts: facts, Events: events})
		}
		if raised && o.End < s.HighWatermark && o.LostEnd < s.HighWatermark {
			r.Violated(LogMatching, withHarm(hazard, ledger.Complaint("leader "+l.Replica(pt, n)+" raised its high watermark to "+
				ledger.Num(s.HighWatermark)+", but the log of ISR member "+l.Name(id.Node(m))+" ends at offset "+ledger.Num(o.End),
				l.Name(id.Node(m))+"'s log ends at offset "+ledger.Num(o.End), "the high watermark is "+ledger.Num(s.HighWatermark), 0, e)))
		}
	}
}

// checkOwnReport compares what a replica reports of its log with what its events have told.
func checkOwnReport(l *Ledger, pt *ledger.Part, e *event.Event, r *Reporter, s *Shadow, marks bool) {
	r.Exercised(LogMatching)
	if s.Start == e.Offset && s.End == e.End && marks && s.Digest() == e.Digest {
		return
	}
	told := "offsets " + ledger.Num(s.Start) + " to " + ledger.Num(s.End) + ", high watermark " + ledger.Num(s.HighWatermark)
	says := "offsets " + ledger.Num(e.Offset) + " to " + ledger.Num(e.End)
	if e.Kind == event.ReplicaReported {
		says += ", high watermark " + ledger.Num(e.ProducerID)
	}
	if s.Start == e.Offset && s.End == e.End && marks {
		says += " with different batches"
	}
	r.Violated(LogMatching, withHarm(hazard, ledger.Complaint(l.Replica(pt, e.Node)+" reports "+says+", but its events add up to "+told,
		"the replica's events add up to "+told, "the replica reports "+says, 0, e)))
}
