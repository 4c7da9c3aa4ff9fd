package live

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// untilTheEnd is the duration of a fault that must have one. It outlasts the steps before the liveness phase, which makes it permanent.
const untilTheEnd = 24 * 60 * id.Minute

// faultsOn returns the faults of the scenario language that together are fault f of one broker.
func faultsOn(run layout.Run, f faults.LastingKind, broker id.Node) (list []faults.Fault) {
	layout := run.Layout()
	name, cluster := layout.Names.Node(broker), &layout.Scenario.Clusters[layout.Cluster[broker]]
	on := faults.Target{Node: name}
	cut := func(from, to string) {
		list = append(list, faults.Fault{Kind: faults.Cut, Target: faults.Target{Node: from, Peer: to}})
	}
	switch f {
	case faults.LastingFailedDisk:
		// A broker that loses every log halts, as with a full disk. Only the loss of some logs leaves offline replicas on a live broker.
		for _, tp := range switchedReplicas(run, broker) {
			list = append(list, faults.Fault{Kind: faults.DiskError, Target: on, TP: tp.String()})
		}
		if len(list) == 0 {
			return []faults.Fault{{Kind: faults.DiskError, Target: on}}
		}
	case faults.LastingFullDisk:
		return []faults.Fault{{Kind: faults.DiskFull, Target: on}}
	case faults.LastingPause:
		return []faults.Fault{{Kind: faults.Pause, Target: on}}
	case faults.LastingIsolation:
		return []faults.Fault{{Kind: faults.Cut, Target: on}}
	case faults.LastingSlowness:
		return []faults.Fault{{Kind: faults.Slow, Target: on, Amount: int64(slowness)}}
	case faults.LastingCannotSend:
		for i := range layout.Scenario.Clusters {
			cut(name, layout.Scenario.Clusters[i].Name)
			cut(name, layout.Scenario.Clusters[i].Admin())
		}
		for _, client := range layout.Scenario.Clients {
			cut(name, client.Name)
		}
	case faults.LastingLostController:
		for i := range cluster.Controllers {
			cut(name, cluster.Controller(i))
		}
		cut(cluster.Log(), name)
	case faults.LastingCannotAppend:
		for _, peer := range slices.DeleteFunc(layout.BrokersOf(layout.Cluster[broker]), func(n id.Node) bool { return n == broker }) {
			link := faults.Target{Node: layout.Names.Node(peer), Peer: name}
			list = append(list, faults.Fault{Kind: faults.Drop, Target: link, API: (&wire.FetchResponse{}).API(), For: untilTheEnd})
		}
	case faults.LastingKinds:
	}
	return list
}

// slowness is how late a slow broker handles each input. An empty fetch then outlasts fetch-timeout, but no request times out.
const slowness = id.Second

// switchedReplicas returns the partitions that [Try] would switch, and of which the broker has a replica.
func switchedReplicas(run layout.Run, broker id.Node) []format.TP {
	d, found := latestMirroring(run)
	if !found {
		return nil
	}
	cluster := run.Layout().Cluster[broker]
	return slices.DeleteFunc(firstPartitions(run, d.topic, cluster), func(tp format.TP) bool {
		_, p := run.Partition(tp)
		return !run.Ledger().Replicas(cluster, p).Has(broker)
	})
}

// Victims returns the brokers that get a lasting fault: one in each cluster that has several. The roles refer to the first partition of
// the topic that [Try] would switch. If chosen is not id.None, it is the victim in its cluster.
func Victims(run layout.Run, roles faults.LastingRoles, chosen id.Node) (victims id.Set) {
	s, mirrored := latestMirroring(run)
	for n := range run.Layout().Scenario.Clusters {
		c := id.Cluster(n)
		brokers, role := run.Layout().BrokersOf(c), roles.Standby
		if len(brokers) < 2 {
			continue
		}
		if c == s.production {
			role = roles.Production
		}
		leader := brokers[0]
		if current, _ := run.Ledger().Leader(c, id.Partition{Topic: s.topic}); mirrored && slices.Contains(brokers, current) {
			leader = current
		}
		others := slices.DeleteFunc(slices.Clone(brokers), func(broker id.Node) bool { return broker == leader })
		switch {
		case slices.Contains(brokers, chosen):
			victims = victims.With(chosen)
		case role == faults.LeaderRole:
			victims = victims.With(leader)
		default:
			victims = victims.With(others[int(role-faults.FirstOtherRole)%len(others)])
		}
	}
	return victims
}
