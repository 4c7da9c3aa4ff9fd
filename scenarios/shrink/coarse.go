package shrink

import (
	"maps"
	"slices"

	"mirrorsim/scenarios/format"
)

// This file cuts the topology down in a few large steps, before the steps are minimized. The cost of every later run grows with it.

// fewItems is the number of topics, or of clients of one kind, that is left to the passes that drop them one by one.
const fewItems = 3

// coarseTopology tries far fewer partitions, topics, brokers and clients.
func (k *shrinker) coarseTopology() {
	k.capPartitions()
	var topics []string
	for _, t := range k.best.Topics {
		if !slices.Contains(topics, t.Name) {
			topics = append(topics, t.Name)
		}
	}
	halve(topics, func(gone []string) bool { return k.tryCut(cut{topics: gone}) })
	k.capBrokers()
	clients := map[format.ClientKind][]string{}
	for _, c := range k.best.Clients {
		clients[c.Kind] = append(clients[c.Kind], c.Name)
	}
	for _, kind := range slices.Sorted(maps.Keys(clients)) {
		halve(clients[kind], func(gone []string) bool { return k.tryCut(cut{clients: gone}) })
	}
}

// capPartitions keeps the first 1, 2, 4 and so on partitions of every topic, up to half of them. All those runs together have no more
// partitions than the original.
func (k *shrinker) capPartitions() {
	most := 0
	for _, t := range k.best.Topics {
		most = max(most, t.Partitions)
	}
	for n := 1; n <= most/2; n *= 2 {
		if k.tryCut(cut{partitions: n}) {
			return
		}
	}
}

// capBrokers tries one broker in every cluster, and then three.
func (k *shrinker) capBrokers() {
	for _, n := range []int{1, 3} {
		if !slices.ContainsFunc(k.best.Clusters, func(c format.Cluster) bool { return c.Brokers > n }) {
			return
		}
		c := *k.best
		c.Clusters, c.Topics = slices.Clone(c.Clusters), slices.Clone(c.Topics)
		for i := range c.Clusters {
			setBrokers(&c, i, min(c.Clusters[i].Brokers, n))
		}
		k.tryRenamed(&c)
	}
}

// halve drops all names but the first, or else half of them for as long as one half can go. drop reports whether they could go.
func halve(names []string, drop func(gone []string) bool) {
	if len(names) <= fewItems || drop(names[1:]) {
		return
	}
	for len(names) > fewItems {
		switch front, back := names[:len(names)/2], names[len(names)/2:]; {
		case drop(back):
			names = front
		case drop(front):
			names = back
		default:
			return
		}
	}
}

// tryCut tries the best scenario without a part of its topology.
func (k *shrinker) tryCut(x cut) bool {
	c := x.from(k.best, k.target.statement)
	return c != nil && k.tryRenamed(c)
}
