package ledger

import (
	"cmp"
	"math/bits"
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// CommittedLog is a partition's log on one cluster as a whole. The newest leader's replica stands for it, and a follower's truncation
// counts only if that follower is elected.
//
// History lists each batch that a replica has appended. A batch is committed once a leader's high watermark passes it, or a client gets an
// acks=all acknowledgement. Every committed batch that the newest leader lacks has a fate, which is the reason why it is gone.
//
// An unclean election, or the loss of unflushed writes on every electable replica, is outside the fault model. History records the batches
// that such a fault has changed as damage. A checker states the class of each check, and package checks decides whether damage excuses it.
type CommittedLog struct {
	History      committed.History
	newestLeader newestLeader

	deleting     []deletion // never changed in place
	highestStart int64      // the highest log start offset that a leader has had

	// The latest fault outside the fault model. It excuses only the damage that History records.
	ExcusedBelow  int32 // it deposed the leaders of lower epochs
	Excuse        string
	ExcusedAt     uint64 // index of its event
	mayLackWrites id.Set // replicas that may be elected cleanly, although they may have lost writes and have not caught up again
	wiped         id.Set // those of them that have lost their disk

	wasCorrupt bool // corrupt has been above 0
	corrupt    int  // batches that were corrupted and not repaired, even if they are gone
}

// newestLeader is the replica whose log is the cluster's: that of the newest leader, even after it has crashed. The committed history
// changes only when this log changes or another replica takes over.
type newestLeader struct {
	node       id.Node
	epoch      int32
	confirmed  int64 // no batch that it holds below this offset has a fate
	unclean    bool  // there was an unclean election since a leader last took over
	lostWrites bool  // the whole ISR has lost power since then

	lostBeforeFailover id.Set // the replicas whose latest loss of writes precedes a failover that was done while lostWrites was set

	removedStart int64 // the log start offset of its log, if a reassignment has removed that since it took over
}

func newCommittedLog() CommittedLog {
	return CommittedLog{ExcusedBelow: -1, newestLeader: newestLeader{node: id.None, epoch: -1}}
}

// afterTopicDeletion returns the log of a later topic with the same ID. It takes over the history of g.
func (g *CommittedLog) afterTopicDeletion() CommittedLog {
	next := newCommittedLog()
	next.History, next.highestStart = g.History, g.highestStart
	next.wasCorrupt = g.wasCorrupt // a response with that batch may still be in flight
	next.History.DeleteAll()
	return next
}

// DamagePending reports whether no leader has taken over since the latest fault outside the fault model, so that History may not
// list all of its damage yet.
func (g *CommittedLog) DamagePending() bool {
	return g.newestLeader.unclean || g.newestLeader.lostWrites
}

// WasCorrupt reports whether a batch of the partition has been corrupt on a disk of this cluster.
func (g *CommittedLog) WasCorrupt() bool { return g.wasCorrupt }

// noteLogStart is called when the log start offset of s has moved.
func (g *CommittedLog) noteLogStart(s *Shadow) {
	if s.Role != Leading {
		return
	}
	g.highestStart, g.deleting = max(g.highestStart, s.Start), slices.Clone(g.deleting)
	for i := range g.deleting {
		g.deleting[i].reached = max(g.deleting[i].reached, s.Start)
	}
}

// suspect records that some brokers may have lost writes. If no electable replica is intact, durability is no longer promised.
func (g *CommittedLog) suspect(brokers id.Set, r *Registration, index uint64) {
	g.mayLackWrites = (g.mayLackWrites | brokers) & (r.ISR | r.eligible | r.lastKnown)
	g.wiped &= g.mayLackWrites
	if electable := r.Electable(); electable != 0 && electable&^g.mayLackWrites == 0 {
		g.ExcusedBelow, g.ExcusedAt, g.newestLeader.lostWrites = r.LeaderEpoch+1, index, true
		g.Excuse = "loss of power or disk on every in-sync or eligible replica"
	}
}

// trust records that a broker lacks no write, or that what it lacks has been accounted for.
func (g *CommittedLog) trust(broker id.Node) {
	g.mayLackWrites, g.wiped = g.mayLackWrites.Without(broker), g.wiped.Without(broker)
}

// diskLost records that a suspect broker has lost its whole log. From then on, that is the reason for whatever it lacks.
func (g *CommittedLog) diskLost(broker id.Node) {
	g.wiped = g.wiped.With(broker) & g.mayLackWrites
	g.newestLeader.lostBeforeFailover = g.newestLeader.lostBeforeFailover.Without(broker)
}

// isWiped reports whether every electable replica has lost its disk. History still lists their batches as held until one of them leads.
func (g *CommittedLog) isWiped(r *Registration) bool {
	return g.newestLeader.lostWrites && r.Electable() != 0 && r.Electable()&^g.wiped == 0
}

func (g *CommittedLog) electedUncleanly(leader string, epoch int32, index uint64) {
	g.ExcusedBelow = max(g.ExcusedBelow, epoch)
	g.Excuse, g.ExcusedAt = "unclean election of "+leader, index
	g.newestLeader.unclean = true
}

// registered gives a new partition its first leader. An initial state can have a log and no leader.
func (g *CommittedLog) registered(r *Registration) {
	switch {
	case g.newestLeader.node != id.None:
	case r.Leader == id.None && r.Electable() != 0:
		g.newestLeader.node = id.Node(bits.TrailingZeros64(uint64(cmp.Or(r.ISR, r.Electable()))))
	default:
		g.newestLeader.node = r.Leader
	}
}

func (g *CommittedLog) replaceHolder(broker id.Node, epoch int32) {
	h := &g.newestLeader
	h.node, h.epoch, h.confirmed, h.removedStart = broker, epoch, 0, 0
}

// leaderTookOver records that History has all damage, because a new leader's log was compared with it. A broker that leads on old metadata
// and cannot be elected does not show what the electable replicas have lost.
func (g *CommittedLog) leaderTookOver(leader id.Node, r *Registration) {
	h, deposed := &g.newestLeader, r.Leader != leader && !r.Electable().Has(leader)
	h.unclean = false
	if !deposed {
		h.lostWrites, h.lostBeforeFailover = false, 0
	}
	g.trust(leader)
}

// confirm records that no batch of the newest leader below an offset has a fate.
func (g *CommittedLog) confirm(offset int64) { g.newestLeader.confirmed = offset }

// replicaRemoved keeps the log start offset of the newest leader's log, if a reassignment is about to remove that.
func (g *CommittedLog) replicaRemoved(broker id.Node, s *Shadow) {
	if g.newestLeader.node == broker && !s.deleted {
		g.newestLeader.removedStart = max(g.newestLeader.removedStart, s.Start)
	}
}

// failedOver records a failover away from this cluster. What a power loss has removed shows only once a broker has restarted.
func (g *CommittedLog) failedOver() {
	if g.newestLeader.lostWrites {
		g.newestLeader.lostBeforeFailover = g.mayLackWrites
	}
}

func (g *CommittedLog) countCorruption(flip typed.Corrupted) {
	if flip.Corrupt {
		g.corrupt++
		g.wasCorrupt = true
	} else {
		g.corrupt--
	}
}

func (g *CommittedLog) deletionCalled(d deletion) { g.deleting = append(slices.Clip(g.deleting), d) }

// deletionReturned removes the DeleteRecords request of an operation, if there is one.
func (g *CommittedLog) deletionReturned(op uint32) (d deletion, found bool) {
	i := slices.IndexFunc(g.deleting, func(d deletion) bool { return d.op == op })
	if i < 0 {
		return d, false
	}
	d, g.deleting = g.deleting[i], slices.Concat(g.deleting[:i], g.deleting[i+1:])
	return d, true
}

// unshare completes a copy of g.
func (g *CommittedLog) unshare() { g.History = g.History.Clone() }

func (g *CommittedLog) appendState(dst []byte) []byte {
	h := &g.newestLeader
	dst = Words(dst, g.History.Digest(), uint64(h.epoch)<<11|uint64(h.node)<<3|flagBits(h.unclean, h.lostWrites),
		uint64(h.removedStart), uint64(g.highestStart), uint64(g.ExcusedBelow), uint64(g.mayLackWrites),
		uint64(g.corrupt)<<1|id.Bit64(g.wasCorrupt),
		uint64(g.wiped), uint64(h.lostBeforeFailover), uint64(len(g.deleting)))
	for _, d := range g.deleting {
		dst = Words(dst, uint64(d.before), uint64(d.reached))
	}
	return dst
}
