package webpage

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/report/internal/inspect"
)

// fault is a bar of the timeline, from one event index to another.
type fault struct {
	Text   string `json:"text"`
	First  uint64 `json:"first"`
	Last   uint64 `json:"last"`
	Active bool   `json:"active"` // it lasts until the end of the run
}

// crash is the nodes of a cluster that go down at one instant, with no step between them.
type crash struct {
	cluster id.Cluster
	at      id.Duration
	text    string // of the cluster's bar
	nodes   int
	isTotal bool // it leaves the cluster without a broker
}

// addCrash notes the row of a crashed node. The probe has just begun its outage.
func (t *trace) addCrash(r *inspect.Row) {
	if len(t.probe.Outages) == 0 {
		return
	}
	layout := t.run.Layout()
	cluster := layout.Cluster[r.Line.Node]
	if c := t.crashing; c == nil || c.cluster != cluster || c.at != r.At {
		t.crashing = &crash{cluster: cluster, at: r.At, text: "cluster " + layout.Names.Cluster(cluster) + " " + r.Text}
	}
	t.crashing.nodes++
	t.crashing.isTotal = !t.hasLiveBroker(cluster)
	t.crashes[t.probe.Outages[len(t.probe.Outages)-1]] = t.crashing
}

func (t *trace) hasLiveBroker(c id.Cluster) bool {
	layout := t.run.Layout()
	for n := range id.Node(layout.Brokers) {
		if layout.Cluster[n] == c && t.run.Ledger().Outages.Active(outage.Target{Kind: outage.Down, From: n, To: n}) == nil {
			return true
		}
	}
	return false
}

// faultBars returns a bar for each outage, but only one for the crash of a whole cluster.
func (t *trace) faultBars() []fault {
	bars := []fault{}
	together := func(a, b *inspect.Outage) bool {
		return t.clusterCrashOf(a) != nil && t.clusterCrashOf(a) == t.clusterCrashOf(b)
	}
	for _, same := range lists.Group(t.probe.Outages, together) {
		if c := t.clusterCrashOf(same[0]); c != nil {
			bars = append(bars, t.clusterBars(c, same)...)
		} else {
			bars = append(bars, fault{same[0].Text, same[0].First, same[0].Last, same[0].Active})
		}
	}
	return bars
}

// clusterCrashOf returns the crash of a whole cluster that o is part of, or nil.
func (t *trace) clusterCrashOf(o *inspect.Outage) *crash {
	if c := t.crashes[o]; c != nil && c.isTotal && c.nodes > 1 {
		return c
	}
	return nil
}

// clusterBars returns the bar of a cluster, which ends when its first node restarts. A node that stays down has its own bar from then on.
func (t *trace) clusterBars(c *crash, nodes []*inspect.Outage) []fault {
	end := func(o *inspect.Outage) id.Duration {
		if o.Active {
			return outage.Forever
		}
		return t.times[o.Last]
	}
	first := slices.MinFunc(nodes, func(a, b *inspect.Outage) int { return cmp.Compare(end(a), end(b)) })
	bars := []fault{{c.text, nodes[0].First, first.Last, first.Active}}
	for _, o := range nodes {
		if end(o) > end(first) {
			bars = append(bars, fault{o.Text, first.Last, o.Last, o.Active})
		}
	}
	return bars
}
