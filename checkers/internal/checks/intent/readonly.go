package intent

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// readOnlyChecker: no broker appends a client batch to a topic that by its own replayed metadata is mirrored, unless it has read
// STOPPED and nothing newer; and once PREPARING of a run is committed, no batch appended after it is acknowledged with
// acks=all until STOPPED. A deposed leader that knows neither may still append, and acknowledge acks=1, as any Kafka
// leader may: it is judged by what it has itself replayed and read. It cannot commit, except after an unclean election,
// which is beyond the budget. Nor does a copy take the markers of its own cluster's transaction coordinator.
type readOnlyChecker struct{ checks.Defaults }

func (readOnlyChecker) Properties() []property.ID { return []property.ID{property.ReadOnly} }

func (readOnlyChecker) Kinds() []event.Kind {
	return []event.Kind{event.Appended, event.ProduceReturned}
}

func (c readOnlyChecker) Clone() checks.Checker { return c }

func (readOnlyChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	if e.Kind == event.Appended {
		switch appended := typed.AsAppended(e); appended.Origin {
		case event.FromClient:
			judgeAppend(l, pt, appended.Batch, e, r)
		case event.FromCoordinator:
			judgeLocalMarker(l, pt, appended.Batch, e, r)
		}
		return
	}
	result := typed.AsProduceReturned(e)
	if result.Code == wire.ReadOnlyTopic {
		r.Exercised(property.ReadOnly)
	}
	if !l.Was.Closed || result.Code != wire.OK || !checks.AwaitsISR(&l.Was.Op) {
		return
	}
	cp := pt.In[result.Cluster]
	if cp.Ended < 0 && !cp.Mirrored {
		return
	}
	class := checks.Derived(r, l, depend.At(result.Cluster, pt.ID), l.Was.Op.Called)
	class.Exercised(property.ReadOnly)
	if cp.State == record.Stopped && cp.Cancelled() {
		return // a cancelled start kept the producer state, so a retry after STOPPED can match a deposed leader's append
	}
	if l.Topic(pt).Desired[result.Cluster] == record.WantNone && !cp.Begun {
		return // the mirror was deleted while a late PREPARING was being stored, and no leader has acted on that
	}
	if o := &l.Was.Op; o.TookReadOnly(result.BaseOffset) {
		subject := checks.Partition(l, symptom.WriteToMirror, pt, result.Cluster).Client(e.Node).At(result.BaseOffset)
		where, aligning := subject.Where(), record.Preparing.Name(l.Topology.Names)
		class.Violated(property.ReadOnly,
			subject.Complaint(where+" acknowledged offset "+spell.Num(result.BaseOffset)+" to "+l.Name(e.Node)+
				" with acks=all, although the batch was appended while the partition was read-only, between "+aligning+" and STOPPED",
				aligning+" was stored before the append", l.Name(result.Broker)+" acknowledged the batch", o.Called, e))
	}
}

func judgeAppend(l *ledger.Ledger, pt *ledger.Part, b *record.Batch, e *event.Event, r *checks.Reporter) {
	seen := l.Topic(pt).Seen[e.Node]
	if seen == record.WantNone {
		return
	}
	r.Exercised(property.ReadOnly)
	s := pt.Replicas[e.Node]
	if s.Knows && s.Known == record.Stopped {
		return
	}
	knows := "has not read the mirror state"
	if s.Knows {
		knows = "last read the state " + s.Known.Name(l.Topology.Names)
	}
	subject := checks.Replica(l, symptom.WriteToMirror, pt, e.Node).Batch(b).Desiring(seen)
	r.Violated(property.ReadOnly, subject.Complaint(subject.Replica()+" accepted a client write at "+spell.Batch(b)+
		", although the broker knows that the topic is mirrored (desired state: "+seen.String()+") and "+knows,
		"the broker sees the desired state "+seen.String()+" and "+knows, "the broker appended "+spell.Batch(b), 0, e))
}

// judgeLocalMarker judges a marker from the cluster's own transaction coordinator. A start that has not truncated yet may take it.
// From then until STOPPED it would occupy an offset of the source, and could end one of the source's transactions.
func judgeLocalMarker(l *ledger.Ledger, pt *ledger.Part, b *record.Batch, e *event.Event, r *checks.Reporter) {
	cp := pt.In[l.Cluster(e.Node)]
	if !cp.Mirrored || !cp.Current(e.Node, pt.Replicas[e.Node]) {
		return
	}
	class := checks.Derived(r, l, depend.At(l.Cluster(e.Node), pt.ID), cp.Began)
	if class.Exercised(property.ReadOnly); cp.Copy {
		subject := checks.Replica(l, symptom.WriteToMirror, pt, e.Node).Batch(b).InState(cp.State)
		copied := "the log is a copy of its source, in state " + cp.State.Name(l.Topology.Names)
		took := subject.Replica() + " accepted a marker from its own cluster's transaction coordinator at " + spell.Batch(b)
		class.Violated(property.ReadOnly, subject.Complaint(took+", although "+copied, copied, took, cp.Began, e))
	}
}
