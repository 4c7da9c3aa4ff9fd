package check

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// AwaitsISR reports whether o was sent with acks=all.
func AwaitsISR(o *ledger.Op) bool { return int8(o.Acks) == wire.AcksAll }

// Acknowledged says who acknowledged a batch to whom.
func Acknowledged(l *ledger.Ledger, pt *ledger.Part, result typed.ProduceReturned, producer id.Node) string {
	return l.Where(pt, result.Cluster) + " on " + l.Name(result.Broker) + " acknowledged a batch from " + l.Name(producer)
}

// QuietSource tells whether s is the present leader of its cluster in the epoch that the fetch named, with nothing
// above its high watermark and no open transaction, and ends where its answer said.
func QuietSource(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, h *ledger.Heard) bool {
	cp := pt.In[l.Cluster(h.Source)]
	return cp.Current(h.Source, s) && s.LeaderEpoch == h.SourceEpoch && s.End == s.HighWatermark && h.End == s.End &&
		s.LastStable() == s.End
}

// StandingReplica names the replica whose log Ledger.StandingLog returns.
func StandingReplica(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) string {
	if n := slices.Index(pt.Replicas, l.StandingLog(pt, c)); n >= 0 {
		return l.Replica(pt, id.Node(n))
	}
	return l.Where(pt, c)
}
