package loss_test

import (
	"slices"
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// The only broker and the metadata log of a third cluster, C.
var (
	c0   = id.Node(len(TwoClusters.Cluster))
	cLog = c0 + 1
)

func threeClusters() ledger.Topology {
	topology, names := TwoClusters, *TwoClusters.Names
	names.Clusters = []string{"A", "B", "C"}
	names.Nodes = slices.Concat(names.Nodes, []string{"c0", "c-log"})
	topology.Cluster = slices.Concat(topology.Cluster, []id.Cluster{2, 2})
	topology.Names = &names
	return topology
}

// mirroredWithThirdCopy commits the same three records on A, B and C. Only B has fetched, from A.
func mirroredWithThirdCopy() *Builder {
	b := Mirrored()
	b.Emit(c0, typed.Started{})
	b.Emit(cLog, typed.Started{})
	b.On(cLog, typed.TopicCreated{Partitions: 1, MinISR: 1})
	b.On(cLog, typed.PartitionChanged{Leader: c0, ISR: id.SetOf(c0), Replicas: id.SetOf(c0), Cause: event.PartitionCreated})
	b.On(c0, typed.BecameLeader{})
	for _, x := range b.Logs[A0] {
		b.On(c0, typed.Appended{BaseOffset: x.Base, LogEnd: x.Last + 1, Origin: event.FromMirror, Batch: x})
	}
	b.On(c0, typed.HighWatermark{HighWatermark: 3})
	return b
}

func TestOnlyAnUpstreamPurgeExcusesAGap(t *testing.T) {
	fetches := func(n, source id.Node) func(*Builder) {
		return func(b *Builder) { b.On(n, typed.MirrorFetchStarted{Mirror: MirrorM, Source: source}) }
	}
	purges := func(b *Builder) { b.On(c0, typed.Compacted{BaseOffset: 2, End: 3}) }
	for _, c := range []struct {
		name  string
		steps []func(*Builder)
		want  property.Status
	}{
		{"direct source", []func(*Builder){fetches(B0, c0), purges}, property.Holds},
		{"chain", []func(*Builder){fetches(A0, c0), purges}, property.Holds},
		{"chain without a purge", []func(*Builder){fetches(A0, c0)}, property.Violated},
		{"unrelated cluster", []func(*Builder){purges}, property.Violated},
		{"downstream cluster", []func(*Builder){fetches(c0, B0), purges}, property.Violated},
		{"another copy of the source", []func(*Builder){fetches(c0, A0), purges}, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := mirroredWithThirdCopy()
			for _, step := range c.steps {
				step(b)
			}
			b.On(B1, typed.Compacted{BaseOffset: 2, End: 3, ByKey: true}) // b1 lacks the newest record of the key
			b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
			b.Elect(ClusterB, B1, event.CleanElection)
			b.StopMirror(ClusterB)
			for _, name := range []property.ID{property.ElectableComplete, property.PromotionKeeps} {
				v := b.Verdict(t, threeClusters(), name)
				if v.Status != c.want || c.want == property.Violated && !strings.Contains(v.Violations[0].Sentence, "B/t-0 on b1") {
					t.Errorf("%v: %v, want %v: %v", name, v.Status, c.want, v.Violations)
				}
			}
		})
	}
}
