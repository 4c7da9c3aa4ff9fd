package liveness

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"

	"mirrorsim/model/record"
)

// This file has the waits that follow from the protocol's design (section 13 of docs/protocol.md).

// protocolWait returns what keeps p from its desired state by design, if anything does.
func (v Judge) protocolWait(p placed) wait {
	if w := v.alignmentWait(p); w.cause != noCause {
		return w
	}
	return v.deletionWait(p)
}

// alignmentWait returns what keeps p from aligning its log with its source by design, if anything does.
func (v Judge) alignmentWait(p placed) wait {
	switch {
	case v.awaitsReplica(p):
		return wait{deadReplica, p.state().Assigned &^ v.core}
	case v.awaitsChain(p):
		return wait{cause: lostUpstream}
	}
	return wait{}
}

// awaitsReplica reports whether p waits for a replica outside the core. With support for unclean elections, PREPARING and ULE_RECOVERY
// wait for every replica, without a time limit.
func (v Judge) awaitsReplica(p placed) bool {
	cp := p.state()
	waits := cp.State == record.Preparing || cp.State == record.UleRecovery
	return waits && v.ledger.Metadata.MirrorsUncleanElections(p.pt, p.cluster) && cp.Assigned&^v.core != 0
}

// deletionWait returns a wait if the source lacks the partition and one of its brokers is outside the core. A mirror believes that only
// when every source broker has said so, because one may have stale metadata. There is nothing to mirror; the way out is a stop.
func (v Judge) deletionWait(p placed) wait {
	source := v.ledger.Mirrors.Upstream(p.pt, p.cluster)
	if source == ledger.NoCluster || p.pt.In[source].Registered || v.desired(p) == record.WantStopped {
		return wait{}
	}
	var silent id.Set
	for _, pt := range v.ledger.Parts {
		silent |= pt.In[source].Assigned &^ v.core
	}
	if silent == 0 {
		return wait{}
	}
	return wait{unconfirmedDeletion, silent}
}

// awaitsChain reports whether the LME lookup of p waits for a lost cluster. To rule out a loop (D20), each cluster of the chain asks its
// own source. A cluster that does not respond may return and close the loop. The way out is to stop the mirror from the lost cluster.
func (v Judge) awaitsChain(p placed) bool {
	l := v.ledger
	if !l.Topology.ChecksReverse || p.state().State != record.Preparing {
		return false
	}
	at := l.Mirrors.Upstream(p.pt, p.cluster)
	for range l.Clusters {
		if at == ledger.NoCluster || v.lost(at) {
			return false
		}
		if at = l.Mirrors.Upstream(p.pt, at); at != ledger.NoCluster && v.lost(at) {
			return true
		}
	}
	return false
}

// coordinatorWait returns a wait if the oldest open transaction of p cannot end, because its partition of __transaction_state is below
// its minimum ISR without the brokers outside the core. The transaction of a copy ends where it was written.
func (v Judge) coordinatorWait(p placed) wait {
	l, origin := v.ledger, p.cluster
	for hops := 0; hops < l.Clusters && l.Mirrors.Upstream(p.pt, origin) != ledger.NoCluster; hops++ {
		origin = l.Mirrors.Upstream(p.pt, origin)
	}
	log := l.Logs.OfLeader(p.pt, origin)
	if log == nil || len(log.Open) == 0 || l.Records.IsHanging(origin, &log.Open[0]) {
		return wait{}
	}
	owner := slices.IndexFunc(l.Records.Transactions, func(x ledger.Coordinated) bool {
		return x.Cluster == origin && x.Producer == log.Open[0].Producer()
	})
	for _, states := range v.internal(origin, isTransactionsTopic) {
		cp, stored := states.state(), l.Logs.OfCluster(states.pt, origin)
		minISR := min(int(l.Topic(states.pt).MinISR[origin]), cp.Assigned.Len())
		if stored == nil || (cp.Assigned&v.core|cp.ISR).Len() >= minISR {
			continue
		}
		if _, coordinates := stored.NewestTransaction(l.Records.Transactions[owner].Client); coordinates {
			return wait{blockedCoordinator, cp.Assigned &^ v.core}
		}
	}
	return wait{}
}

// loweredMinimumWait returns a wait if the records of p stay uncommitted after min.insync.replicas was lowered.
func (v Judge) loweredMinimumWait(p placed) wait {
	absent := p.state().Assigned &^ v.core
	if absent == 0 || !p.pt.AwaitsWriteToCommit(v.ledger, p.cluster) {
		return wait{}
	}
	return wait{loweredMinimum, absent}
}

// markerWait returns a wait if the marker that p needs may be among such records, on p or on a cluster that p copies.
func (v Judge) markerWait(p placed) (w wait) {
	for hops := 0; w.cause == noCause && p.cluster != ledger.NoCluster && hops < v.ledger.Clusters; hops++ {
		w, p.cluster = v.loweredMinimumWait(p), v.ledger.Mirrors.Upstream(p.pt, p.cluster)
	}
	return w
}

// onlyAStopEndsTransactions reports whether no marker can reach the copy p, because a mirror between p and production does not fetch.
// That mirror is paused or FAILED, has lost its source, is part of a loop, or waits by design.
func (v Judge) onlyAStopEndsTransactions(p placed) bool {
	l, link := v.ledger, p
	for range l.Clusters {
		source := l.Mirrors.RunningFrom(link.state(), link.cluster)
		if source == ledger.NoCluster {
			return false
		}
		halted := l.Mirrors.HasFailed(p.pt, link.cluster) || link.state().State == record.Paused
		if halted || v.lost(source) || source == p.cluster || v.protocolWait(link).cause != noCause {
			return true
		}
		link.cluster = source
	}
	return false
}
