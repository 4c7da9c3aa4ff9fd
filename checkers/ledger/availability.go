package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/outage"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// A record can be in a cluster's log and out of a consumer's reach. This file keeps the facts about disks that decide it.
// replicaset.go has those about nodes and links.

// brokenLog is a log that its broker can neither read nor write. The zero partition stands for all of the broker's logs.
type brokenLog struct {
	broker    id.Node
	partition id.Partition
}

// corruption is a corrupt batch of one replica. A copy that the replica appends later is intact.
type corruption struct {
	base     int64
	appended uint64 // the event that appended the corrupt copy
}

// noteCorruption notes that a batch of the log was corrupted or repaired.
func (s *Shadow) noteCorruption(flip typed.Corrupted) {
	s.corruptions = slices.DeleteFunc(slices.Clone(s.corruptions), func(x corruption) bool { return x.base == flip.BaseOffset })
	if entry := s.At(flip.BaseOffset); entry != nil && flip.Corrupt {
		s.corruptions = append(s.corruptions, corruption{flip.BaseOffset, entry.Index})
	}
}

// firstCorrupt returns the base offset of the batch at which a consumer of the log stops, or the log end offset.
func (s *Shadow) firstCorrupt() int64 {
	first := s.End
	for _, x := range s.corruptions {
		if s.stillHas(x) {
			first = min(first, x.base)
		}
	}
	return first
}

// stillHas reports whether the corrupt copy x has been neither removed nor replaced.
func (s *Shadow) stillHas(x corruption) bool {
	entry := s.At(x.base)
	return entry != nil && entry.Now != nil && entry.Index == x.appended
}

// blocksFrom returns the offset from which the open transaction x blocks a read_committed consumer, or the log end offset. A replay of
// the log does not find a transaction of which compaction has left nothing.
func (s *Shadow) blocksFrom(x *Transaction) int64 {
	first := s.firstUncompacted(x)
	if entry := s.At(first); first != x.First && (entry == nil || s.TransactionOf(entry.Batch) != x) {
		return s.End
	}
	return first
}

// abortOver returns an aborted transaction with the producer ID of w that begins before w and ends after it, or nil. A reset marker that
// leaves a transaction open allows that. Consumers know only the ID, so they drop w although its own transaction is committed.
func (s *Shadow) abortOver(w *book.Write) *Transaction {
	for i := len(s.Ended) - 1; w.Batch.Transactional && i >= 0 && s.Ended[i].marker > w.Offset; i-- {
		if x := &s.Ended[i]; x.How == aborted && x.producer == w.Batch.ProducerID && x.First <= w.Offset {
			return x
		}
	}
	return nil
}

// whyUnavailable says why a consumer cannot reach w, which the standing log of cluster c has, or returns "". Intact followers do not make
// up for a corrupt leader, because Kafka neither repairs nor replaces it.
func (a *audit) whyUnavailable(c id.Cluster, standing *Shadow, w *book.Write) string {
	const undecided = " when the run ends, so a loss cannot be ruled out"
	name := a.Topology.Names.Cluster
	if base := standing.firstCorrupt(); base <= w.Offset {
		return "unreadable when the run ends: the batch at offset " + spell.Num(base) + " is corrupt on the leader of " + name(c)
	}
	for i := range standing.Open {
		x := &standing.Open[i]
		willEnd := !a.pt.In[c].Mirrored && a.Records.AwaitsCoordinator(a.pt, c, x) // a mirror takes no marker from its own coordinator
		if !willEnd && standing.blocksFrom(x) <= w.Offset {
			return "unreadable when the run ends: a transaction stays open from offset " + spell.Num(x.First) + " on " + name(c)
		}
	}
	if x := standing.abortOver(w); x != nil {
		return "hidden on " + name(c) + " by the aborted transaction of another producer with its ID, from offset " + spell.Num(x.First)
	}
	replicas, closest := replicaSet{a.Ledger, a.pt, c}, notRunning
	for broker := range id.Node(len(a.pt.Replicas)) {
		if !replicas.mayLead(broker) {
			continue
		}
		if closest = max(closest, replicas.obstacleTo(w, broker)); closest == noObstacle {
			return ""
		}
	}
	return obstacleWords[closest] + name(c) + undecided
}

// obstacle is what keeps a replica from serving a record. A replica with a later one comes closer to serving it.
type obstacle uint8

const (
	notRunning obstacle = iota // or it lacks the record
	badDisk
	notElectable
	cutOff
	noController
	stuckHighWatermark
	noObstacle
)

// obstacleWords describe a record of which no replica comes closer. The name of the cluster completes them.
var obstacleWords = [...]string{
	notRunning:         "on no running broker of ",
	badDisk:            "on no working disk of a running broker of ",
	notElectable:       "on no leader or electable replica of ",
	cutOff:             "on no reachable leader of ",
	noController:       "on no working leader, and no controller can elect one on ",
	stuckHighWatermark: "behind a high watermark that cannot advance on ",
}

// obstacleTo returns what keeps a broker from serving w, now and after any clean election.
func (r replicaSet) obstacleTo(w *book.Write, broker id.Node) obstacle {
	s := r.pt.Replicas[broker]
	if s == nil || r.ledger.Metadata.Nodes[broker].Cluster != r.cluster || outage.Halts(r.ledger.Outages, broker) {
		return notRunning
	}
	leads := r.pt.In[r.cluster].Current(broker, s) // a leader that has restarted has to register again first
	switch found, _ := (&searchable{Shadow: s}).find(w); {
	case found != held:
		return notRunning
	case r.broken(broker) || s.firstCorrupt() <= w.Offset:
		return badDisk
	case !r.electable(broker):
		return notElectable
	case !r.reachable(broker):
		return cutOff
	case !leads && !r.hasController(broker):
		return noController
	case s.LastStable() <= w.Offset && !r.canCommit(broker):
		return stuckHighWatermark
	}
	return noObstacle
}
