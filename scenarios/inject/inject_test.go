package inject

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
)

func TestFaultsKeepTheScenario(t *testing.T) {
	testenv.Long(t)
	for n, file := range catalogue.All() {
		s, err := file.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		text := s.String()
		for _, level := range []faults.Level{faults.Light, faults.Swarm, faults.Beyond} {
			faulty, err := Faults(s, uint64(n), level)
			if err != nil {
				t.Fatal(err)
			}
			if again, _ := Faults(s, uint64(n), level); again.String() != faulty.String() || s.String() != text {
				t.Fatalf("%s: Faults is not a pure function", s.Name)
			}
			if _, err := format.Parse(s.Name, []byte(faulty.String())); err != nil {
				t.Fatalf("%v in:\n%s", err, faulty)
			}
			compare(t, s, faulty)
		}
	}
}

func compare(t *testing.T, s, faulty *format.Scenario) {
	t.Helper()
	own := slices.DeleteFunc(slices.Clone(faulty.Steps), func(step format.Step) bool { return step.Line == 0 })
	if !slices.EqualFunc(own, s.Steps, func(a, b format.Step) bool { return a.String() == b.String() }) ||
		!slices.ContainsFunc(faulty.Steps, format.Step.IsBackgroundFault) || faulty.Steps[len(faulty.Steps)-1].Do.Keyword() != "live" {
		t.Fatalf("want the same steps, a fault and a liveness phase:\n%s", faulty)
	}
	for i, e := range s.Expect {
		got := faulty.Expect[i]
		if e.After > 0 && e.After < len(s.Steps) && faulty.Steps[got.After-1].Line != s.Steps[e.After-1].Line {
			t.Errorf("%s: `%v` follows another step", s.Name, &e)
		}
		if x, ok := e.Do.(format.ErrorIs); ok && faulty.Steps[got.Do.(format.ErrorIs).Step-1].Line != s.Steps[x.Step-1].Line {
			t.Errorf("%s: `%v` names another step", s.Name, &e)
		}
	}
	for i, step := range faulty.Steps[1:] {
		if before := faulty.Steps[i]; step.When.Kind == format.At && step.Line > 0 && before.Line == 0 && before.When != step.When {
			t.Errorf("%s: `%v` now waits for the step before it", s.Name, &step)
		}
	}
}

func TestNothingToInjectInto(t *testing.T) {
	for _, s := range []*format.Scenario{nil, {}, {Steps: []format.Step{{Do: &format.Wait{For: 1}}}}} {
		if _, err := Faults(s, 0, faults.Light); err == nil {
			t.Errorf("no error for %v", s)
		}
	}
}

func TestALongWaitDoesNotProlongTheEnd(t *testing.T) {
	s, err := format.Parse("long", []byte("scenario long\ncluster A brokers=3\ntopic t on A partitions=1 replicas=3\nwait 720h\n"))
	if err != nil {
		t.Fatal(err)
	}
	for seed := range uint64(20) {
		faulty, err := Faults(s, seed, faults.Light)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range faulty.Steps {
			if wait, ok := step.Do.(*format.Wait); ok && step.Line == 0 && wait.For > 15*id.Minute {
				t.Fatalf("seed %d adds a wait of %v", seed, wait.For)
			}
		}
	}
}
