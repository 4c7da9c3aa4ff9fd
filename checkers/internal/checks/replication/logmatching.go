package replication

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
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
type logMatchingChecker struct{ checks.Defaults }

func (logMatchingChecker) Properties() []property.ID { return []property.ID{property.LogMatching} }

func (logMatchingChecker) Kinds() []event.Kind {
	return []event.Kind{event.FetchAnswered, event.HighWatermark, event.BecameLeader, event.PartitionChanged, event.ReplicaReported,
		event.Recovered, event.Truncated, event.Refilled}
}

func (c logMatchingChecker) Clone() checks.Checker { return c }

func (logMatchingChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	switch e.Kind {
	case event.FetchAnswered:
		fetch := typed.AsFetchAnswered(e)
		if fetch.Code == wire.OK && !fetch.Diverging && int(fetch.To) < len(pt.Replicas) && pt.Replicas[fetch.To] != nil {
			checkFetcher(l, pt, fetch, e, r)
		}
	case event.HighWatermark:
		checkInSync(l, pt, l.Cluster(e.Node), e, r, typed.AsHighWatermark(e).HighWatermark > l.Was.HW)
	case event.BecameLeader, event.PartitionChanged:
		checkInSync(l, pt, l.Cluster(e.Node), e, r, false)
	case event.ReplicaReported:
		report := typed.AsReplicaReported(e)
		checkOwnReport(l, pt, reportedLog{
			start:            report.LogStart,
			end:              report.LogEnd,
			digest:           report.Digest,
			highWatermark:    report.HighWatermark,
			hasHighWatermark: true,
		}, e, r)
	case event.Recovered:
		loaded := typed.AsRecovered(e)
		checkOwnReport(l, pt, reportedLog{start: loaded.LogStart, end: loaded.LogEnd, digest: loaded.Digest}, e, r)
		keepsCommitted(l, pt, e, r)
	case event.Truncated:
		keepsCommitted(l, pt, e, r)
	case event.Refilled:
		checkRefill(l, pt, e, r)
	}
}

// checkFetcher compares a fetcher with the leader that answered it.
func checkFetcher(l *ledger.Ledger, pt *ledger.Part, fetch typed.FetchAnswered, e *event.Event, r *checks.Reporter) {
	fetcher := fetch.To
	s, o := pt.Replicas[e.Node], pt.Replicas[fetcher]
	if o.End != fetch.FetchOffset {
		return
	}
	mirrored := fetch.Fetcher == event.MirrorFetcher
	switch fetch.Fetcher {
	case event.Follower:
		if o.Role != ledger.Following || o.Leader != e.Node || o.LeaderEpoch != fetch.LeaderEpoch || s.LeaderEpoch != fetch.LeaderEpoch {
			return
		}
	case event.MirrorFetcher:
		cp := pt.In[l.Cluster(fetcher)]
		if !cp.Mirrored || !cp.Current(fetcher, o) || !l.Topology.RewritesEpochs && !endsIn(o, fetch.LastFetchedEpoch) {
			return
		}
	default:
		return
	}
	from := max(s.Start, o.Start)
	if from >= fetch.FetchOffset {
		return
	}
	r.Exercised(property.LogMatching)
	if s.Equal(o, from, fetch.FetchOffset, mirrored) {
		return
	}
	claim := l.Replica(pt, e.Node) + " reported no divergence to " + l.Replica(pt, fetcher) +
		" at fetch offset " + spell.Num(fetch.FetchOffset) + ", but their logs differ"
	r.Violated(property.LogMatching, checks.Difference(l, pt, fetcher, e.Node, from, fetch.FetchOffset, claim))
}

// endsIn tells whether epoch is what a fetcher with this log names as its last: the newest entry of its cache, or the
// epoch of its newest batch.
func endsIn(s *ledger.Shadow, epoch int32) bool {
	b := s.Newest()
	return s.NewestEpoch().Epoch == epoch || b != nil && b.LeaderEpoch == epoch || b == nil && epoch == -1
}

// checkInSync compares the ISR members with the leader below its high watermark; raised says that it has just moved up.
func checkInSync(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *checks.Reporter, raised bool) {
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
			r.Exercised(property.LogMatching)
		}
		if from < to && !s.Equal(o, from, to, false) {
			claim := "ISR member " + l.Replica(pt, id.Node(m)) + " differs from leader " + l.Name(n) +
				" below the high watermark " + spell.Num(s.HighWatermark)
			r.Violated(property.LogMatching, checks.Difference(l, pt, id.Node(m), n, from, to, claim))
		}
		if raised && o.End < s.HighWatermark && o.LostEnd < s.HighWatermark {
			subject := checks.Replica(l, symptom.PrematureCommit, pt, n).On(id.Node(m)).At(o.End)
			r.Violated(property.LogMatching,
				checks.WithHarm(property.Hazard, subject.Complaint("leader "+subject.Replica()+" raised its high watermark to "+
					spell.Num(s.HighWatermark)+", but the log of ISR member "+l.Name(id.Node(m))+" ends at offset "+spell.Num(o.End),
					l.Name(id.Node(m))+"'s log ends at offset "+spell.Num(o.End), "the high watermark is "+spell.Num(s.HighWatermark), 0, e)))
		}
	}
}

// reportedLog is what a replica says of its own log, in a report or after a restart.
type reportedLog struct {
	start, end       int64
	digest           uint64
	highWatermark    int64
	hasHighWatermark bool // false after a restart
}

// checkOwnReport compares what a replica reports of its log with what its events have told.
func checkOwnReport(l *ledger.Ledger, pt *ledger.Part, own reportedLog, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.LogMatching)
	s := pt.Replicas[e.Node]
	sameOffsets := s.Start == own.start && s.End == own.end && (!own.hasHighWatermark || s.HighWatermark == own.highWatermark)
	if sameOffsets && s.Digest() == own.digest {
		return
	}
	told := "offsets " + spell.Num(s.Start) + " to " + spell.Num(s.End) + ", high watermark " + spell.Num(s.HighWatermark)
	says := "offsets " + spell.Num(own.start) + " to " + spell.Num(own.end)
	if own.hasHighWatermark {
		says += ", high watermark " + spell.Num(own.highWatermark)
	}
	if sameOffsets {
		says += " with different batches"
	}
	subject := checks.Replica(l, symptom.WrongReport, pt, e.Node)
	r.Violated(property.LogMatching,
		checks.WithHarm(property.Hazard, subject.Complaint(subject.Replica()+" reports "+says+", but its events add up to "+told,
			"the replica's events add up to "+told, "the replica reports "+says, 0, e)))
}
