package shrink

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// dropUnused tries to drop each client and cluster. A candidate whose steps still name one does not parse and costs no run.
func (k *shrinker) dropUnused() {
	k.dropEach(func(s *format.Scenario) int { return len(s.Clients) },
		func(s *format.Scenario, i int) { s.Clients = without(s.Clients, i) })
	k.dropEach(func(s *format.Scenario) int { return len(s.Clusters) }, dropCluster)
}

// dropCluster removes cluster i with its topics and mirrors, and moves its clients to another cluster. It replaces the slices
// that it changes, because candidates share them.
func dropCluster(s *format.Scenario, i int) {
	if len(s.Clusters) == 1 {
		return
	}
	name := s.Clusters[i].Name
	s.Clusters = without(s.Clusters, i)
	s.Mirrors = slices.DeleteFunc(slices.Clone(s.Mirrors), func(m format.Mirror) bool { return m.From == name || m.To == name })
	s.Topics = slices.DeleteFunc(slices.Clone(s.Topics), func(t format.Topic) bool { return t.On == name })
	owners := map[string]string{} // by topic: the cluster that takes over the topic id
	for n := range s.Topics {
		if t := &s.Topics[n]; t.IDOf == name {
			if t.IDOf = owners[t.Name]; t.IDOf == "" {
				owners[t.Name] = t.On
			}
		}
	}
	s.Clients = slices.Clone(s.Clients)
	for n := range s.Clients {
		if s.Clients[n].On == name {
			s.Clients[n].On = s.Clusters[0].Name
		}
	}
}
