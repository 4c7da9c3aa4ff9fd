package report

import (
	"slices"
	"strings"

	"mirrorsim/scenarios/report/internal/inspect"
	"mirrorsim/scenarios/runner"
)

// shows reports whether a row passes the filters. Steps, violations and network faults always do. So does a row that names no
// user's partition, as far as Partitions goes: a crash or a coordinator's election can matter to any.
func (x *Inspection) shows(r *inspect.Row) bool {
	_, byNode := x.probe.Run().Layout().Node[r.Node]
	clusters := []string{x.clusterOf(r.Node), x.clusterOf(r.To)}
	named := slices.ContainsFunc(r.About, func(s inspect.Subject) bool { return x.selects(s, clusters...) })
	general := !slices.ContainsFunc(r.About, func(s inspect.Subject) bool { return !s.Internal() })
	switch {
	case !x.view.Idle && (r.Idle || r.Internal && !named), byNode && !x.selectsNode(r.Node) && !x.selectsNode(r.To):
		return false
	default:
		return named || general || x.view.Partitions == nil
	}
}

// filter removes what the view does not select from s.
func (x *Inspection) filter(s *inspect.State) {
	for i := range s.Partitions {
		p := &s.Partitions[i]
		p.Replicas = slices.DeleteFunc(p.Replicas, func(r inspect.Replica) bool { return !x.selectsNode(r.Broker) })
	}
	s.Partitions = slices.DeleteFunc(s.Partitions, func(p inspect.Partition) bool {
		byDefault := x.view.Partitions == nil && (x.view.Idle || !p.Internal())
		return len(p.Replicas) == 0 || !byDefault && !x.selects(p.Subject, p.Cluster)
	})
	s.Waits = slices.DeleteFunc(s.Waits, func(wait string) bool { return !x.selectsNode(strings.Fields(wait)[0]) })
	s.InFlight = slices.DeleteFunc(s.InFlight, func(r *inspect.Row) bool { return !x.shows(r) })
}

// selects reports whether Partitions names a partition or topic on one of the clusters.
func (x *Inspection) selects(s inspect.Subject, clusters ...string) bool {
	return slices.ContainsFunc(x.view.Partitions, func(want string) bool {
		if cluster, rest, ok := strings.Cut(want, "/"); ok && slices.Contains(clusters, cluster) {
			want = rest
		}
		return want == s.Topic || want == s.Partition || s.Partition == "" && want[:max(0, strings.LastIndex(want, "-"))] == s.Topic
	})
}

func (x *Inspection) selectsNode(name string) bool {
	return x.view.Nodes == nil || slices.Contains(x.view.Nodes, name) || slices.Contains(x.view.Nodes, x.clusterOf(name))
}

func (x *Inspection) clusterOf(node string) string {
	run := x.probe.Run().Layout()
	if n, ok := run.Node[node]; ok {
		return run.Names.Cluster(run.Cluster[n])
	}
	return ""
}

// checkFilters refuses a name that selects nothing, because an empty view would look as if nothing had happened.
func (x *Inspection) checkFilters(r *runner.Result) error {
	nodes := slices.Concat(r.Names.Nodes, r.Names.Clusters)
	for _, name := range x.view.Nodes {
		if !slices.Contains(nodes, name) {
			return badView("node", name, "the run has no such node", nodes...)
		}
	}
	var partitions, known []string
	for _, p := range r.Ledger.Partitions() {
		if name := r.Names.Partition(p); !slices.Contains(partitions, name) {
			partitions = append(partitions, name)
		}
		for _, cluster := range append([]string{""}, r.Names.Clusters...) {
			prefix := strings.TrimPrefix(cluster+"/", "/")
			known = append(known, prefix+r.Names.Partition(p), prefix+r.Names.Topic(p.Topic))
		}
	}
	for _, name := range x.view.Partitions {
		if !slices.Contains(known, name) {
			return badView("partition", name, "the run has no such partition", partitions[:min(len(partitions), 20)]...)
		}
	}
	return nil
}
