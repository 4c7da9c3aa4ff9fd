package generate

import (
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
)

// Safety properties about data, transactions or offsets are exercised in half of the swarm runs, and all others in a tenth.
func TestSwarmExercisesEveryProperty(t *testing.T) {
	runs := runsThatExercise(sampled(t).swarm)
	aboutMetadata := []string{"metadata-sync", "failover-available", "safe-discovery", "promoted-configs"}
	for _, p := range property.Properties() {
		got, want := 100*runs[p.ID]/sampleSeeds, 50
		if p.Liveness || slices.Contains(aboutMetadata, p.ID) {
			want = 10
		}
		if p.ID == property.ExactlyOnce.String() { // only a share of the seeds has a processor
			want = 5
		}
		t.Logf("%s: %d%%", p.ID, got)
		if got < want {
			t.Errorf("%s is exercised in %d%% of the runs, want at least %d%%", p.ID, got, want)
		}
	}
}

// The checkers see a hosted leader only through the host's events. If one comes at the wrong time, a check can stop applying, and every
// run still passes.
func TestEachPropertyIsExercisedUnderBothLeaders(t *testing.T) {
	builtIn, hosted := runsThatExercise(sampled(t).swarm), runsThatExercise(sampled(t).hosted)
	for _, p := range property.Properties() {
		got, want := hosted[p.ID], builtIn[p.ID]
		t.Logf("%s: %d runs, and %d with the built-in leader", p.ID, got, want)
		if difference := max(got-want, want-got); want == 0 || difference > want/5 {
			t.Errorf("%s is exercised in %d of %d runs with the reference leader, want within a fifth of %d", p.ID, got, sampleSeeds, want)
		}
	}
}

// runsThatExercise counts, by property, the runs that check it.
func runsThatExercise(runs []sampledRun) map[string]int {
	counts := map[string]int{}
	for _, r := range runs {
		for _, id := range r.exercised {
			counts[id]++
		}
	}
	return counts
}

// Other faults get about one LME write in a thousand rejected, which hardly tests how a leader handles that.
func TestSwarmGetsLMEWritesRejected(t *testing.T) {
	for name, runs := range map[string][]sampledRun{"built-in": sampled(t).swarm, "reference": sampled(t).hosted} {
		writes, rejected := 0, 0
		for _, r := range runs {
			writes += r.lmeWrites
			rejected += r.rejectedLMEWrites
		}
		t.Logf("%s leader: %d of %d LME writes are rejected", name, rejected, writes)
		if writes == 0 || 150*rejected < writes {
			t.Errorf("%s leader: want at least 1 in 150", name)
		}
	}
}

func TestGeneratedRunsCover(t *testing.T) {
	for level, runs := range map[string][]sampledRun{"light": sampled(t).light, "swarm": sampled(t).swarm} {
		got := map[string]int{}
		var deliveries []uint64
		for seed, r := range runs {
			if len(r.failures) > 0 {
				t.Errorf("%s seed %d fails by its own steps: %v", level, seed, r.failures)
			}
			deliveries = append(deliveries, r.deliveries)
			for situation, met := range map[string]bool{
				"stop":      r.coverage.FinishedStop,
				"failback":  r.coverage.FinishedFailback,
				"fault":     r.coverage.FaultWhileAligningOrStopping,
				"lost":      r.coverage.LostAtFailover,
				"permanent": r.coverage.PermanentFault,
			} {
				got[situation] += int(id.Bit(met))
			}
		}
		slices.Sort(deliveries)
		median := deliveries[sampleSeeds/2]
		t.Logf("%s: %v, and a median of %d deliveries", level, got, median)
		for situation, percent := range map[string]int{"stop": 95, "failback": 75, "fault": 30, "lost": 50, "permanent": 50} {
			if got[situation]*100 < percent*sampleSeeds {
				t.Errorf("%s: %s in %d of %d runs, want %d%%", level, situation, got[situation], sampleSeeds, percent)
			}
		}
		if median < 2_000 || median > 8_000 {
			t.Errorf("%s: the median run has %d deliveries, want 2,000 to 8,000", level, median)
		}
	}
}

func TestGeneratedZombiesShow(t *testing.T) {
	refused, fences := 0, 0
	for _, r := range sampled(t).light {
		refused += r.refusedZombies
		fences += r.fences
	}
	t.Logf("%d fences succeed, and %d requests of zombies are refused", fences, refused)
	if fences < sampleSeeds/15 || refused < sampleSeeds/30 {
		t.Errorf("want at least %d and %d", sampleSeeds/15, sampleSeeds/30)
	}
}
