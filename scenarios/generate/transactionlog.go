package generate

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// maybeLowerTransactionMinISR gives half of the clusters of two brokers a __transaction_state that needs one in-sync replica. With
// Kafka's default of two, no transaction goes on while a broker is down, and the liveness phase has to keep both up.
func (g *generator) maybeLowerTransactionMinISR() {
	if !slices.ContainsFunc(g.s.Clients, func(c format.Client) bool { return c.Kind.HasTransactions() }) {
		return
	}
	for _, c := range g.s.Clusters {
		if c.Brokers == 2 && g.chance(replicasOf, 50) {
			g.s.Topics = append(g.s.Topics, format.Topic{Name: format.TransactionTopic, On: c.Name, Partitions: 2, Replicas: 2, MinISR: 1})
		}
	}
}
