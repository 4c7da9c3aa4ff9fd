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
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// convergenceChecker: with the mirror MIRRORING, the source quiet and lag 0, both ends are equal and the logs match. It is
// judged when an answer is applied, when the destination's high watermark moves, and at the end, provided that the
// source's log has not changed since it gave its last answer: only then do "lag 0" and both logs speak of one moment. A
// second divergence at the same place, with nothing cut in between, is a mirror that does not converge, though its lag,
// floored, reads 0.
type convergenceChecker struct{ checks.Defaults }

func (convergenceChecker) Properties() []property.ID { return []property.ID{property.Convergence} }

func (convergenceChecker) Kinds() []event.Kind {
	return []event.Kind{event.MirrorFetched, event.HighWatermark, event.FetchAnswered}
}

func (c convergenceChecker) Clone() checks.Checker { return c }

func (convergenceChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	if e.Kind == event.FetchAnswered {
		if fetch := typed.AsFetchAnswered(e); fetch.Fetcher == event.MirrorFetcher && fetch.Diverging && fetch.Code == wire.OK {
			checkStuck(l, pt, fetch, e, r)
		}
		return
	}
	if cl := l.Cluster(e.Node); cl != ledger.NoCluster && pt.In[cl].Leader == e.Node {
		checkConverged(l, pt, cl, r)
	}
}

// Finish judges how the run ends.
func (convergenceChecker) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for _, slot := range l.Sorted {
		for cl := range l.Parts[slot].In {
			checkConverged(l, l.Parts[slot], id.Cluster(cl), r)
		}
	}
}

// checkConverged compares both ends if the lag of the partition on cluster cl is 0 and its source is quiet.
func checkConverged(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, r *checks.Reporter) {
	cp := pt.In[cl]
	h := &cp.Heard
	if !h.Known || cp.State != record.Mirroring || int(h.Source) >= len(pt.Replicas) {
		return
	}
	d, s := l.Logs.OfLeader(pt, cl), pt.Replicas[h.Source]
	if s == nil || !cp.Current(h.Node, d) || h.LeaderEpoch != cp.LeaderEpoch || d.HighWatermark != h.End {
		return
	}
	if h.Version != s.Version || !checks.QuietSource(l, pt, s, h) {
		return
	}
	r.Exercised(property.Convergence)
	from := max(s.Start, d.Start)
	if d.End == s.End && s.Equal(d, from, s.End, true) {
		return
	}
	claim := l.Replica(pt, h.Node) + " is MIRRORING with lag 0 at offset " + spell.Num(h.End) +
		", but differs from its source " + l.Replica(pt, h.Source)
	r.Violated(property.Convergence, checks.Difference(l, pt, h.Node, h.Source, from, max(s.End, d.End), claim))
}

// mostIgnored is how many divergences a leader may hear while it waits to ask again for a state that was refused.
const mostIgnored = 8

// checkStuck judges a divergence that was answered before, was heard, and has led to nothing: the partition was in no other
// state since, and its fetcher runs. One that was stopped waits to say that it is FAILED, and what is answered then is a
// fetch that comes twice; and a leader that has asked for another state, such as ULE_RECOVERY, fetches again until it is stored, and for
// the time of a back-off where that was refused.
func checkStuck(l *ledger.Ledger, pt *ledger.Part, fetch typed.FetchAnswered, e *event.Event, r *checks.Reporter) {
	fetcher := fetch.To
	cl := l.Cluster(fetcher)
	if cl == ledger.NoCluster {
		return
	}
	cp, before := pt.In[cl], l.Was.Probe
	d, s := pt.Replicas[fetcher], pt.Replicas[e.Node]
	if d == nil || !cp.Current(fetcher, d) || cp.State != record.Mirroring ||
		!endsIn(d, fetch.LastFetchedEpoch) || d.End != fetch.FetchOffset ||
		cp.Halted || cp.Leaving == cp.LeaderEpoch && cp.Ignored < mostIgnored {
		return
	}
	if !before.Diverging || !before.Applied || before.Source != e.Node || before.Offset != fetch.FetchOffset ||
		before.Epoch != fetch.LastFetchedEpoch || before.Version != s.Version {
		return
	}
	r.Exercised(property.Convergence)
	if s.HighWatermark > d.HighWatermark {
		return // its lag shows that it is behind
	}
	subject := checks.Replica(l, symptom.EndlessDivergence, pt, fetcher).On(e.Node).ComparedWith(l.Cluster(e.Node)).At(fetch.FetchOffset)
	r.Violated(property.Convergence, subject.Complaint(subject.Replica()+" is MIRRORING with high watermark "+spell.Num(d.HighWatermark)+
		" and shows no lag behind its source "+l.Replica(pt, e.Node)+" (high watermark "+spell.Num(s.HighWatermark)+
		"), but its fetch at offset "+spell.Num(fetch.FetchOffset)+" keeps diverging",
		"the mirror was already told that its fetch at offset "+spell.Num(fetch.FetchOffset)+" diverges",
		"the same fetch diverges again", 0, e))
}
