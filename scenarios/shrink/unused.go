package shrink

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// dropUnused tries to drop each client and cluster. A candidate whose steps still name one does not parse and costs no run.
func (k *shrinker) dropUnused() {
	k.dropEach(len(k.best.Clients), func(s *format.Scenario, i int) { s.Clients = without(s.Clients, i) })
	k.dropEach(len(k.best.Clusters), dropCluster)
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

// dropSets drops the set lines without which the scenario has exactly the same failures. Staying in the group is not enough:
// without a fix, a known flaw could take the place of the failure.
func (k *shrinker) dropSets() {
	base, err := protocol.Revision(cmp.Or(k.best.Revision, runner.DefaultRevision))
	if err != nil || len(k.best.Sets) == 0 {
		return
	}
	run := func(kept []format.Set) (*runner.Result, error) {
		config := k.options.Design.Config
		for _, s := range k.best.Sets {
			if !slices.Contains(kept, s) {
				_ = config.Set(s.Key, base.Get(s.Key)) // the revision's own option is valid
			}
		}
		return k.run(k.best, runner.Options{Protocol: config, CrossCheck: true, Invariants: k.options.Invariants, Stop: k.interrupted})
	}
	if want, err := run(k.best.Sets); err == nil {
		k.best.Sets = reduce(k.best.Sets, func(kept []format.Set) bool {
			got, err := run(kept)
			return err == nil && !got.Stopped && fmt.Sprint(got.Ranked()) == fmt.Sprint(want.Ranked())
		})
	}
}
