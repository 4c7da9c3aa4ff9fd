package responses

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// clientEpochChecker: the epoch that a consumer takes from a cluster's records, or from the answer that moves its position, and that
// of a committed offset when it is stored, is at or below the leader epoch in this cluster's metadata log at that time. A consumer
// that holds a higher one refuses every metadata that the cluster can give it, and waits for ever (KIP-320). It is an occasion only
// where the log may hold epochs that are not the cluster's own: on one that is, or has been, a mirror.
type clientEpochChecker struct{ checks.Defaults }

func (clientEpochChecker) Properties() []property.ID { return []property.ID{property.ClientEpoch} }

func (clientEpochChecker) Kinds() []event.Kind {
	return []event.Kind{event.ConsumerRead, event.ConsumerMoved, event.OffsetStored}
}

func (c clientEpochChecker) Clone() checks.Checker { return c }

func (clientEpochChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt, held := l.Seek(e.Partition), heldEpochOf(l, e)
	cp := pt.In[held.cluster]
	if held.epoch < 0 || !cp.Registered {
		return
	}
	if cp.Era > 0 {
		r.Exercised(property.ClientEpoch)
	}
	if held.epoch <= cp.LeaderEpoch {
		return
	}
	did := l.Name(held.client) + " received leader epoch " + spell.Num(int64(held.epoch))
	if e.Kind == event.OffsetStored {
		did = "group " + l.Name(held.client) + " has committed leader epoch " + spell.Num(int64(held.epoch))
	}
	subject := checks.Partition(l, symptom.EpochAhead, pt, held.cluster).Client(held.client).At(held.offset)
	known := spell.Num(int64(cp.LeaderEpoch))
	r.Violated(property.ClientEpoch, subject.Complaint(did+" for offset "+spell.Num(held.offset)+" of "+subject.Where()+
		", but the partition's leader epoch is only "+known,
		"the metadata log has leader epoch "+known, did, 0, e))
}

// heldEpoch is the leader epoch that a consumer or its group holds for an offset.
type heldEpoch struct {
	client  id.Node
	cluster id.Cluster
	offset  int64
	epoch   int32
}

// heldEpochOf reads a ConsumerRead, ConsumerMoved or OffsetStored.
func heldEpochOf(l *ledger.Ledger, e *event.Event) heldEpoch {
	switch e.Kind {
	case event.ConsumerRead:
		read := typed.AsConsumerRead(e)
		return heldEpoch{client: e.Node, cluster: read.Cluster, offset: read.To, epoch: read.LeaderEpoch}
	case event.ConsumerMoved:
		move := typed.AsConsumerMoved(e)
		return heldEpoch{client: e.Node, cluster: move.Cluster, offset: move.Position, epoch: move.Epoch}
	default:
		commit := typed.AsOffsetStored(e)
		return heldEpoch{client: commit.Group, cluster: l.Cluster(e.Node), offset: commit.Offset, epoch: commit.Epoch}
	}
}
