package replication

import (
	"fmt"
	"maps"
	"slices"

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

// describedLag checks, for client-metadata, the lag in a DescribeMirrors response. At some time during the call, it must have been
// the difference between the source's high watermark, as a broker last heard it, and that broker's own.
//
// Like the outside view, it runs only on histories that start with RecordingStarted.
type describedLag struct {
	checks.Defaults
	heard map[replicaID]int64
	calls []describeCall
}

type describeCall struct {
	op        uint32
	cluster   id.Cluster
	partition id.Partition
	lags      []int64
}

func (*describedLag) Properties() []property.ID { return []property.ID{property.ClientMetadata} }

func (*describedLag) Kinds() []event.Kind {
	return []event.Kind{event.RecordingStarted, event.MirrorFetched, event.HighWatermark, event.AdminCalled, event.MirrorDescribed,
		event.AdminReturned}
}

func (c *describedLag) Clone() checks.Checker {
	return &describedLag{heard: maps.Clone(c.heard), calls: slices.Clone(c.calls)}
}

// AppendState appends what the brokers have heard, and the lags during each call. The sum does not depend on the order of the map.
func (c *describedLag) AppendState(dst []byte) []byte {
	var sum uint64
	for who, highWatermark := range c.heard {
		sum += event.Mix(who.hash(), uint64(highWatermark))
	}
	for _, x := range c.calls {
		dst = checks.AppendInts(dst, int64(x.op), int64(x.cluster), int64(x.partition.Word()), int64(len(x.lags)))
		dst = checks.AppendInts(dst, x.lags...)
	}
	return ledger.Words(dst, sum, uint64(len(c.calls)))
}

func (c *describedLag) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch {
	case e.Kind == event.RecordingStarted:
		c.heard = map[replicaID]int64{}
	case c.heard == nil:
	case e.Kind == event.MirrorFetched:
		if fetch := typed.AsMirrorFetched(e); fetch.Code == wire.OK || fetch.Code == wire.OffsetOutOfRange {
			c.heard[replicaID{e.Partition, e.Node}] = fetch.SourceHighWatermark
		}
	case e.Kind == event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Request.Is(wire.DescribeMirrors) {
			c.calls = append(c.calls, describeCall{op: call.Op, cluster: call.Cluster, partition: e.Partition})
		}
	case e.Kind == event.AdminReturned:
		op := typed.AsAdminReturned(e).Op
		c.calls = slices.DeleteFunc(c.calls, func(x describeCall) bool { return x.op == op })
	case e.Kind == event.MirrorDescribed:
		described := typed.AsMirrorDescribed(e)
		i := slices.IndexFunc(c.calls, func(x describeCall) bool { return x.op == described.Op })
		if i >= 0 && described.LagKnown {
			c.calls[i].check(l, described, e, r)
		}
	}
	for i := range c.calls {
		c.calls[i].sample(l, c.heard)
	}
}

// sample adds the present lag of each broker that acts as the leader.
func (x *describeCall) sample(l *ledger.Ledger, heard map[replicaID]int64) {
	for i := range l.Metadata.Nodes {
		source, ok := heard[replicaID{x.partition, id.Node(i)}]
		s := l.Log(id.Node(i), x.partition)
		if ok && s != nil && s.Role == ledger.Leading && l.Metadata.Nodes[i].Cluster == x.cluster &&
			!slices.Contains(x.lags, source-s.HighWatermark) {
			x.lags = append(slices.Clip(x.lags), source-s.HighWatermark)
		}
	}
}

func (x *describeCall) check(l *ledger.Ledger, described typed.MirrorDescribed, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.ClientMetadata)
	if !slices.ContainsFunc(x.lags, func(lag int64) bool { return described.Lag == lag || described.Lag == max(lag, 0) }) {
		subject := checks.Partition(l, symptom.WrongReport, l.Seek(x.partition), x.cluster)
		shown := "DescribeMirrors shows lag " + spell.Num(described.Lag) + " for " + subject.Where()
		was := fmt.Sprint("the leader's lags during the call were ", x.lags)
		r.Violated(property.ClientMetadata, subject.Complaint("wrong-lag: "+shown+", but "+was, was, shown, 0, e))
	}
}
