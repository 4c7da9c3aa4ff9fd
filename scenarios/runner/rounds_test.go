package runner

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/scenarios/internal/testcase"

	"github.com/google/go-cmp/cmp"
)

func TestAListOfClientStepsHasRoundsOnlyInItsTopics(t *testing.T) {
	const start = "scenario rounds\ncluster A brokers=2\ntopic a on A partitions=1 replicas=2\ntopic b on A partitions=1 replicas=2\n" +
		"client p producer on A\nclient g group on A\nclient h group on A\nproduce p A/*\nconsume h A/b\nwait 1s\nconsume g A/a\n"
	type rounds struct{ A, B int }
	roundsWith := func(steps string) (n rounds) {
		s, err := testcase.Parse(t.Name(), []byte(start+steps))
		if err != nil {
			t.Fatal(err)
		}
		count := func(v View, e *event.Event) {
			switch {
			case e.Kind != event.ProduceCalled:
			case v.Layout().TopicName(e.Partition.Topic) == "a":
				n.A++
			default:
				n.B++
			}
		}
		if _, err := Run(s, Options{}.With(Hooks{OnEvent: count})); err != nil {
			t.Fatal(err)
		}
		return n
	}
	before := roundsWith("")
	for steps, want := range map[string]rounds{
		"leave g\n":          {A: 1},
		"leave h\n":          {B: 1},
		"consume h A/a\n":    {A: 1},
		"consume h A/*\n":    {A: 1, B: 1},
		"leave g\nleave h\n": {A: 1, B: 1},
		"wait 1s\nleave g\n": {A: 2, B: 2},
		"after 1s leave g\n": {A: 2, B: 2},
	} {
		all := roundsWith(steps)
		if diff := cmp.Diff(want, rounds{all.A - before.A, all.B - before.B}); diff != "" {
			t.Errorf("rounds that %q adds (-want +got):\n%s", steps, diff)
		}
	}
}
