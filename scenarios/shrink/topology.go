package shrink

import (
	"maps"
	"reflect"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim/choice"
)

// topology drops what no step names any more and makes the rest smaller: settings, clients, clusters, mirrors, topics,
// then brokers, controllers, partitions and replicas by number, and options. A candidate in which something is still named does not
// parse, and one that needs what was dropped does not fail: both are left as they were.
func (k *shrinker) topology() {
	k.dropSettings()
	k.dropUnused()
	k.dropEach(len(k.best.Mirrors), func(s *format.Scenario, i int) { s.Mirrors = without(s.Mirrors, i) })
	k.dropTopics()
	for i := range k.best.Clusters {
		k.fewerBrokers(i)
		k.smaller(func(s *format.Scenario) { s.Clusters[i].Controllers = oneFewer(s.Clusters[i].Controllers) })
	}
	for i := range k.best.Topics {
		k.fewerPartitions(k.best.Topics[i])
		k.plainTopic(i)
	}
	for i := range k.best.Mirrors {
		k.plainMirror(i)
	}
}

// dropSettings tries to drop each setting, the last first. It never makes idle fetches time out, because that is another failure, even
// if the property is the same.
func (k *shrinker) dropSettings() {
	for i := len(k.best.Settings) - 1; i >= 0; i-- {
		c := *k.best
		c.Settings = without(c.Settings, i)
		if !faults.IdleFetchesTimeOut(settingsOf(&c)) || faults.IdleFetchesTimeOut(settingsOf(k.best)) {
			k.tryRenamed(&c)
		}
	}
}

// settingsOf returns the settings with which s runs.
func settingsOf(s *format.Scenario) *setting.Settings {
	settings := setting.Default()
	for _, set := range s.Settings {
		_ = settings.Set(set.Key, set.Token) // a scenario with a bad setting does not run, so it is never kept
	}
	return &settings
}

// dropTopics tries to drop the topics that no step requests anything for: a mirror whose source lacks the topic is another
// failure, even if the property is the same.
func (k *shrinker) dropTopics() {
	asked := map[string]bool{}
	for _, due := range k.best.Unroll()[1:] {
		for _, t := range format.TopicsIn(due.Step.Do) {
			asked[t] = true
		}
	}
	for i := len(k.best.Topics) - 1; i >= 0; i-- {
		if !asked[k.best.Topics[i].Name] {
			c := *k.best
			c.Topics = without(c.Topics, i)
			k.tryRenamed(&c)
		}
	}
}

// dropEach tries to drop each of n things, the last first.
func (k *shrinker) dropEach(n int, drop func(*format.Scenario, int)) {
	for i := n - 1; i >= 0; i-- {
		c := *k.best
		drop(&c, i)
		k.tryRenamed(&c)
	}
}

// smaller makes one change as long as it changes anything and the failure stays. A change replaces the lists within a cluster,
// topic or mirror, because candidates share them.
func (k *shrinker) smaller(change func(*format.Scenario)) {
	for {
		c := *k.best
		c.Clusters, c.Topics, c.Mirrors = slices.Clone(c.Clusters), slices.Clone(c.Topics), slices.Clone(c.Mirrors)
		if change(&c); reflect.DeepEqual(&c, k.best) || !k.tryRenamed(&c) {
			return
		}
	}
}

// fewerBrokers takes brokers from a cluster, one at a time.
func (k *shrinker) fewerBrokers(cluster int) {
	k.smaller(func(s *format.Scenario) { setBrokers(s, cluster, oneFewer(s.Clusters[cluster].Brokers)) })
}

// setBrokers leaves a cluster with n brokers, and its topics with at most n replicas.
func setBrokers(s *format.Scenario, cluster, n int) {
	s.Clusters[cluster].Brokers = n
	for i := range s.Topics {
		if t := &s.Topics[i]; t.On == s.Clusters[cluster].Name && t.Replicas > n {
			t.Replicas, t.Assign = n, nil
			t.MinISR = min(t.MinISR, n)
		}
	}
}

// fewerPartitions takes partitions from the topics of a name on all clusters alike, so that both ends of a mirror match. It takes
// half of them at a time, then a quarter, and so on.
func (k *shrinker) fewerPartitions(topic format.Topic) {
	for stride := max(topic.Partitions/2, 1); stride > 0; stride /= 2 {
		k.smaller(func(s *format.Scenario) {
			for i := range s.Topics {
				if t := &s.Topics[i]; t.Name == topic.Name && t.Partitions > stride {
					t.Partitions -= stride
				}
			}
		})
	}
}

// oneFewer counts down to 1.
func oneFewer(n int) int { return min(n, max(n-1, 1)) }

// plainTopic takes replicas from a topic, and then its options, one at a time.
func (k *shrinker) plainTopic(i int) {
	k.smaller(func(s *format.Scenario) {
		if t := &s.Topics[i]; t.Replicas > 1 {
			t.Replicas--
			t.Assign = t.Assign[:min(len(t.Assign), t.Replicas)]
			t.MinISR = min(t.MinISR, t.Replicas)
		}
	})
	k.smaller(func(s *format.Scenario) { s.Topics[i].MinISR, s.Topics[i].Assign = 0, nil })
	k.smaller(func(s *format.Scenario) { s.Topics[i].Unclean = false })
	k.smaller(func(s *format.Scenario) { s.Topics[i].MirrorUnclean = false })
	k.smaller(func(s *format.Scenario) { s.Topics[i].RemoteStorage = false })
	k.smaller(func(s *format.Scenario) { s.Topics[i].Absent = false })
	for _, name := range slices.Sorted(maps.Keys(k.best.Topics[i].Configs)) {
		k.smaller(func(s *format.Scenario) {
			s.Topics[i].Configs = maps.Clone(s.Topics[i].Configs)
			delete(s.Topics[i].Configs, name)
		})
	}
}

// plainMirror takes the lists from a mirror, one at a time, and has it exist when the run begins.
func (k *shrinker) plainMirror(i int) {
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].Include = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].Exclude = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].ExcludeConfigs = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].Acls = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].Groups = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].NoGroups = nil })
	k.smaller(func(s *format.Scenario) { s.Mirrors[i].Absent = false })
}

// tryRenamed tries a candidate of another topology. Deviations name nodes by number, so they are put to the numbers that
// their nodes have now.
func (k *shrinker) tryRenamed(c *format.Scenario) bool {
	c.Schedule = renumbered(k.best, c)
	return k.try(c)
}

// renumbered is the schedule of from with its nodes as to numbers them; what is about a node that is gone is left out.
func renumbered(from, to *format.Scenario) []choice.Deviation {
	before, after := from.Nodes(), to.Nodes()
	number := func(n uint8) (uint8, bool) {
		i := slices.Index(after, before[n])
		return uint8(i), i >= 0
	}
	var list []choice.Deviation
	for _, d := range from.Schedule {
		ok := true
		a, b := choice.Unpair(d.Key.Subject)
		switch d.Key.Label {
		case choice.NetDrop, choice.NetDelay, choice.NetDuplicate, choice.NetReorder, choice.NetHold, choice.NetEcho:
			var okA, okB bool
			a, okA = number(a)
			b, okB = number(b)
			d.Key.Subject, ok = choice.Pair(a, b), okA && okB
		case choice.TimerJitter, choice.PowerLossKeep, choice.PointFault:
			a, ok = number(a)
			d.Key.Subject = choice.Pair(a, b)
		case choice.TimerPhase:
			same := func(c format.Cluster) bool { return int(a) < len(from.Clusters) && c.Name == from.Clusters[a].Name }
			cluster := slices.IndexFunc(to.Clusters, same)
			d.Key.Subject, ok = choice.Pair(uint8(cluster), b), cluster >= 0
		}
		if ok {
			list = append(list, d)
		}
	}
	return list
}

func without[T any](list []T, i int) []T { return slices.Delete(slices.Clone(list), i, i+1) }
