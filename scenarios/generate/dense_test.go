package generate

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim/choice"
)

// shaped generates a scenario of one shape, whichever shape the seed would draw.
func shaped(seed uint64, level faults.Level, shape func(*generator)) *format.Scenario {
	g := &generator{c: choice.NewSource(choice.Seeded(seed)), level: level, s: &format.Scenario{Name: "generated"}}
	shape(g)
	g.live()
	return g.s
}

func broad(seed uint64, level faults.Level) *format.Scenario {
	return shaped(seed, level, (*generator).broadScenario)
}

// In Kafka a topic with another cluster's id does not exist before a mirror has created it.
func TestDenseScenariosStartEveryMirrorFirst(t *testing.T) {
	for seed := range uint64(200) {
		s := shaped(seed, faults.Swarm, (*generator).denseScenario)
		steps := s.Steps
		for s.Clusters[0].Unmodified && changesMetadataOn(s.Clusters[0].Name, steps[0]) { // a migration prepares its source first
			steps = steps[1:]
		}
		for i, c := range s.Clusters[1:] {
			start, ok := steps[i].Do.(*format.Operate)
			awaited := steps[i+1].When.Kind == format.Then
			if !ok || start.Request != format.StartTopics || start.Mirror.Cluster != c.Name || !awaited {
				t.Fatalf("seed %d does not begin by mirroring into %s:\n%s", seed, c.Name, s.AppendText(nil))
			}
		}
	}
}

func changesMetadataOn(cluster string, step format.Step) bool {
	switch a := step.Do.(type) {
	case *format.Config:
		return a.On == cluster
	case *format.AlterAcl:
		return a.On == cluster
	}
	return false
}

func TestDenseScenariosContainTheirIngredients(t *testing.T) {
	const seeds = 300
	seen := map[string]int{}
	for seed := range uint64(seeds) {
		for name, present := range ingredientsOf(shaped(seed, faults.Swarm, (*generator).denseScenario)) {
			if present {
				seen[name]++
			}
		}
	}
	for _, name := range []string{"ten elections", "two round trips", "replica absent for a request", "new source", "deleted copy"} {
		if seen[name] < seeds/50 {
			t.Errorf("%s: in %d of %d scenarios, want at least 2%%", name, seen[name], seeds)
		}
	}
}

func ingredientsOf(s *format.Scenario) map[string]bool {
	has := map[string]bool{}
	elections, reversals, destination, absent := 0, 0, "B", false
	for _, step := range s.Steps {
		switch a := step.Do.(type) {
		case *format.Elect:
			elections++
		case *format.CreateMirror:
			has["new source"] = true
		case *format.DeleteTopics:
			has["deleted copy"] = true
		case *format.Fault:
			f := a.Plan.Fault
			absent = absent && f.Kind != faults.Heal || f.Kind == faults.Crash && f.For == 0
		case *format.Operate:
			if absent {
				has["replica absent for a request"] = true
			}
			if to := a.Mirror.Cluster; a.Request == format.StartTopics && to != destination && to != "C" {
				reversals, destination = reversals+1, to
			}
		}
	}
	has["ten elections"], has["two round trips"] = elections >= 10, reversals >= 3
	return has
}
