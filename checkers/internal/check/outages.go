package check

import (
	"slices"

	"mirrorsim/checkers/internal/outage"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// FaultsEnd returns the time at which the faults within and between the given clusters stop delaying their servers. It is
// outage.Forever while one is in force, and -outage.Forever if there has been none. A fault that loses messages lasts until a broker
// has repeated its metadata fetch.
//
// A client's fault delays no server, and neither does a corrupt batch. Both can last for the whole run, so counting them would switch
// the bounds off.
func FaultsEnd(l *ledger.Ledger, clusters ...id.Cluster) id.Duration {
	server := func(n id.Node) bool { return slices.Contains(clusters, l.Cluster(n)) && l.Clients[n] == nil }
	return l.Outages.End(l.Topology.MetadataRetry, func(on outage.Target) bool {
		return on.Kind != outage.Corrupt && server(on.From) && server(on.To)
	})
}

// UndisturbedSince returns the time from which a bound on the work of the given clusters counts: their faults have ended, and no
// leader, ISR, registration or controller has changed since. It can be in the future.
func UndisturbedSince(l *ledger.Ledger, clusters ...id.Cluster) id.Duration {
	return max(l.Calm, FaultsEnd(l, clusters...))
}
