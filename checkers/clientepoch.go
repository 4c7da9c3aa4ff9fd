package checkers

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// clientEpochChecker: the epoch that a consumer takes from a cluster's records, or from the answer that moves its position, and that
// of a committed offset when it is stored, is at or below the leader epoch in this cluster's metadata log at that time. A consumer that holds a higher one refuses every
// metadata that the cluster can give it, and waits for ever (KIP-320). It is an occasion only where the log may hold epochs
// that are not the cluster's own: on one that is, or has been, a mirror.
var clientEpochChecker = stateless{properties: []ID{ClientEpoch}, observe: checkClientEpoch,
	kinds: []event.Kind{event.ConsumerRead, event.ConsumerMoved, event.OffsetStored}}

func checkClientEpoch(l *Ledger, e *event.Event, r *Reporter) {
	pt, c := l.Part(e.Partition), id.Cluster(e.From)
	epoch, did := e.LeaderEpoch, l.Name(e.Node)+" received leader epoch "+ledger.Num(int64(e.LeaderEpoch))
	if e.Kind == event.OffsetStored {
		c = l.Cluster(e.Node)
		epoch, did = e.BatchEpoch, "group "+l.Name(e.Peer)+" has committed leader epoch "+ledger.Num(int64(e.BatchEpoch))
	}
	cp := pt.In[c]
	if epoch < 0 || !cp.Registered {
		return
	}
	if cp.Era > 0 {
		r.Exercised(ClientEpoch)
	}
	if epoch <= cp.LeaderEpoch {
		return
	}
	offset := e.Offset
	if e.Kind == event.ConsumerRead {
		offset = e.End
	}
	known := ledger.Num(int64(cp.LeaderEpoch))
	r.Violated(ClientEpoch, ledger.Complaint(did+" for offset "+ledger.Num(offset)+" of "+l.Where(pt, c)+
		", but the partition's leader epoch is only "+known,
		"the metadata log has leader epoch "+known, did, 0, e))
}
