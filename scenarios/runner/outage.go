package runner

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
)

// outage says why the scenario's own steps keep a node down. Background faults do not count.
type outage uint8

const (
	noOutage      outage = iota
	nodeOutage           // a fault named the node, or its role
	clusterOutage        // a fault named its cluster
)

// wholeCluster reports whether f crashes or heals a cluster.
func (r *Execution) wholeCluster(f faults.Fault) bool {
	t := f.Target
	return (f.Kind.Downs() || f.Kind == faults.Heal) && t.Role == "" && t.Peer == "" && r.isCluster(t.Node)
}

// resolveCluster returns the targets of a fault for which wholeCluster is true. Healing restores the cluster's links and restarts
// only the nodes that went down with the cluster.
func (r *Execution) resolveCluster(f faults.Fault) (list []faults.Resolved) {
	if f.Kind == faults.Heal {
		list = r.border(r.clusterOf(f.Target.Node))
	}
	for _, name := range r.Scenario.Ends(f.Target.Node) {
		if n := r.Node[name]; f.Kind != faults.Heal || r.outages[n] == clusterOutage {
			list = append(list, faults.Resolved{Node: n, Peer: id.None})
		}
	}
	return list
}

// beginOutage records the effect of a fault that is not a background fault.
func (r *Execution) beginOutage(f faults.Fault, at []faults.Resolved) {
	for _, x := range at {
		switch {
		case x.Peer != id.None:
		case f.Kind == faults.Heal:
			r.outages[x.Node] = noOutage
		case r.wholeCluster(f):
			r.outages[x.Node] = clusterOutage
		case f.Kind.Downs() || f.Kind == faults.Shutdown:
			r.outages[x.Node] = max(r.outages[x.Node], nodeOutage)
		}
	}
}

// endOutage returns the targets on which a timed fault ends. A background fault leaves other outages alone.
func (r *Execution) endOutage(f faults.Fault, at []faults.Resolved, background bool) []faults.Resolved {
	if !f.Kind.Downs() && f.Kind != faults.Shutdown {
		return at
	}
	if background {
		return slices.DeleteFunc(slices.Clone(at), func(x faults.Resolved) bool { return r.outages[x.Node] != noOutage })
	}
	for _, x := range at {
		r.outages[x.Node] = noOutage
	}
	return at
}
