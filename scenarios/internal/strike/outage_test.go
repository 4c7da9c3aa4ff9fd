package strike

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/faults"
	"mirrorsim/model/disk"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// The nodes of oneCluster.
const (
	a0 id.Node = iota
	a1
	metadataLog
)

// oneCluster is a run with a layout, outages, and a world whose nodes do nothing.
type oneCluster struct {
	Run
	outages Outages
}

func (*oneCluster) Layout() *layout.Layout {
	return &layout.Layout{
		Scenario: &format.Scenario{Clusters: []format.Cluster{{Name: "A", Brokers: 2}}},
		Node:     map[string]id.Node{"a0": a0, "a1": a1, "a-log": metadataLog},
		Cluster:  []id.Cluster{0, 0, 0},
	}
}

func (*oneCluster) Sim() *sim.World {
	boot := func(id.Node, *disk.Disk, *node.Effects) node.Node { return nil }
	return sim.New(sim.Spec{Boot: []node.Boot{boot, boot, boot}, Cluster: []id.Cluster{0, 0, 0}})
}

func (r *oneCluster) Outages() *Outages { return &r.outages }

func fault(kind faults.Kind, target string) faults.Fault {
	return faults.Fault{Kind: kind, Target: faults.Target{Node: target}}
}

func nodesOf(targets []faults.Resolved) (nodes []id.Node) {
	for _, x := range targets {
		nodes = append(nodes, x.Node)
	}
	slices.Sort(nodes)
	return nodes
}

func begin(r injector, f faults.Fault) { r.beginOutage(f, r.resolve(f)) }

func TestHealingAClusterRestartsOnlyTheNodesThatWentDownWithIt(t *testing.T) {
	r := injector{&oneCluster{}}
	begin(r, fault(faults.Crash, "A"))
	begin(r, fault(faults.Heal, "a1"))
	begin(r, fault(faults.Crash, "a1"))
	if diff := cmp.Diff([]id.Node{a0, metadataLog}, nodesOf(r.resolve(fault(faults.Heal, "A")))); diff != "" {
		t.Errorf("healed nodes (-want +got):\n%s", diff)
	}
}

func TestABackgroundFaultRestartsNoNodeThatAStepKeepsDown(t *testing.T) {
	r, crash := injector{&oneCluster{}}, fault(faults.Crash, "a0")
	ends := func(background bool) bool { return len(r.endOutage(crash, r.resolve(crash), background)) > 0 }
	begin(r, crash)
	got := []bool{ends(true), ends(false), ends(true)}
	if diff := cmp.Diff([]bool{false, true, true}, got); diff != "" {
		t.Errorf("a0 is restarted by a background fault, its step, and a background fault (-want +got):\n%s", diff)
	}
}

func TestACloneOfOutagesIsIndependent(t *testing.T) {
	r := injector{&oneCluster{}}
	clone := *r.Outages()
	begin(r, fault(faults.Crash, "a0"))
	if slices.Equal(clone.AppendState(nil), r.Outages().AppendState(nil)) {
		t.Error("the clone has the fingerprint of the changed original")
	}
}
