package strike

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
)

// Outages says which nodes the scenario's own steps keep down, so that no other fault's end restarts them. The zero value has none.
// A copy of the value is independent.
type Outages struct {
	byNode [id.None]downReason
}

// AppendState appends the nodes that are kept down, and why.
func (o *Outages) AppendState(dst []byte) []byte {
	for n, x := range o.byNode[:] {
		if x != noOutage {
			dst = append(dst, byte(n), byte(x))
		}
	}
	return append(dst, byte(id.None))
}

// downReason says why the scenario's own steps keep a node down. Both reasons can hold at once. Background faults do not count.
type downReason uint8

const (
	noOutage      downReason = 0
	nodeOutage    downReason = 1 // a fault named the node, or its role
	clusterOutage downReason = 2 // a fault named its cluster
)

// wholeCluster reports whether f crashes or heals a cluster.
func (r injector) wholeCluster(f faults.Fault) bool {
	t := f.Target
	return (f.Kind.Downs() || f.Kind == faults.Heal) && t.Role == "" && t.Peer == "" && r.isCluster(t.Node)
}

// resolveCluster returns the targets of a fault for which wholeCluster is true. Healing restores the cluster's links and restarts
// only the nodes that went down with the cluster, and have no fault of their own.
func (r injector) resolveCluster(f faults.Fault) (list []faults.Resolved) {
	if f.Kind == faults.Heal {
		list = r.border(r.Layout().ClusterOf(f.Target.Node))
	}
	for _, name := range r.Layout().Scenario.Ends(f.Target.Node) {
		if n := r.Layout().Node[name]; f.Kind != faults.Heal || r.Outages().byNode[n] == clusterOutage && !r.hasUnusableDisk(n) {
			list = append(list, faults.Resolved{Node: n, Peer: id.None})
		}
	}
	return list
}

// logHealedBy returns the metadata log if f heals a controller and the log went down with their cluster. Kafka keeps that log in the
// controllers, so it has no process of its own to start.
func (r injector) logHealedBy(f faults.Fault) []faults.Resolved {
	layout := r.Layout()
	cluster := &layout.Scenario.Clusters[layout.Cluster[layout.Node[f.Target.Node]]]
	log := layout.Node[cluster.Log()]
	if f.Kind != faults.Heal || r.Outages().byNode[log] != clusterOutage {
		return nil
	}
	for i := range cluster.Controllers {
		if cluster.Controller(i) == f.Target.Node {
			return []faults.Resolved{{Node: log, Peer: id.None}}
		}
	}
	return nil
}

// outlastsItsCluster reports whether f has given a node of a crashed cluster an outage of its own, which healing the cluster does not end.
func (r injector) outlastsItsCluster(f faults.Fault) bool {
	n, isNode := r.Layout().Node[f.Target.Node]
	return isNode && f.Kind.Downs() && r.Outages().byNode[n] == nodeOutage|clusterOutage
}

// hasUnusableDisk reports whether a fault of its disk keeps n from starting.
func (r injector) hasUnusableDisk(n id.Node) bool {
	d := r.Sim().Disk(n)
	return d.Full || d.Breaks(id.Partition{})
}

// leaveToOwnFaults ends the outage of a cluster for the nodes that healing it does not restart. Each starts when its own fault ends.
func (r injector) leaveToOwnFaults(cluster string) {
	for _, name := range r.Layout().Scenario.Ends(cluster) {
		n := r.Layout().Node[name]
		if r.Outages().byNode[n] == clusterOutage && r.hasUnusableDisk(n) {
			r.Sim().Restart(n) // it waits for its disk
		}
		r.Outages().byNode[n] &^= clusterOutage
	}
}

// beginOutage records the effect of a fault that is not a background fault.
func (r injector) beginOutage(f faults.Fault, at []faults.Resolved) {
	if f.Kind == faults.Heal && r.wholeCluster(f) {
		r.leaveToOwnFaults(f.Target.Node)
	}
	for _, x := range at {
		switch {
		case x.Peer != id.None:
		case f.Kind == faults.Heal:
			r.Outages().byNode[x.Node] = noOutage
		case r.wholeCluster(f):
			r.Outages().byNode[x.Node] |= clusterOutage
		case f.Kind.Downs() || f.Kind == faults.Shutdown:
			r.Outages().byNode[x.Node] |= nodeOutage
		}
	}
}

// endOutage returns the targets on which a timed fault ends. A background fault leaves other outages alone, and a fault of a
// cluster leaves those of single nodes.
func (r injector) endOutage(f faults.Fault, at []faults.Resolved, background bool) []faults.Resolved {
	if !f.Kind.Downs() && f.Kind != faults.Shutdown {
		return at
	}
	ended := nodeOutage | clusterOutage
	if background {
		ended = noOutage
	} else if r.wholeCluster(f) {
		ended = clusterOutage
	}
	for _, x := range at {
		r.Outages().byNode[x.Node] &^= ended
	}
	return slices.DeleteFunc(slices.Clone(at), func(x faults.Resolved) bool { return r.Outages().byNode[x.Node] != noOutage })
}
