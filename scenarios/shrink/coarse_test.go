package shrink

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

func mustParse(t *testing.T, text string) *format.Scenario {
	t.Helper()
	s, err := testcase.Parse("test.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// deadSource returns a failover that aligned refuses. Each topic has a group that first reads a record of every partition.
func deadSource(topics, partitions int) string {
	var declared, steps strings.Builder
	for i := range topics {
		fmt.Fprintf(&declared, "topic t%d on A partitions=%d replicas=1\nclient g%d group on A\n", i, partitions, i)
		for n := range partitions {
			fmt.Fprintf(&steps, "produce p A/t%d-%d 1\n", i, n)
		}
		fmt.Fprintf(&steps, "consume g%d A/t%d\nuntil read g%d=%d\n", i, i, i, partitions)
	}
	return "scenario dead\nprotocol aligned\ncluster A brokers=2\ncluster B brokers=2\nclient p producer on A\n" + declared.String() +
		"mirror m from A to B\nstart * in m\n" + steps.String() + "fault crash A\nwait 15m\nstop * in m\n"
}

func TestALargerTopologyTakesOnlyAFewMoreRuns(t *testing.T) {
	testenv.Long(t)
	minimize := func(topics, partitions int) *Shrunk {
		x, err := Shrink(t.Context(), mustParse(t, deadSource(topics, partitions)), ShrinkOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	small, large := minimize(1, 1), minimize(4, 4)
	const coarseRuns = 3 // one each for the partitions, the topics and the groups
	if large.Runs > small.Runs+coarseRuns || large.After != small.After {
		t.Errorf("%d runs left %v of the large scenario, and %d left %v of the small one", large.Runs, large.After, small.Runs, small.After)
	}
}

func TestACutTakesItsStepsAndRecordsAlong(t *testing.T) {
	s := mustParse(t, `scenario cut
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=2 replicas=1
topic u on A partitions=2 replicas=1
client p producer on A
client g group on A
mirror m from A to B
start t,u in m
consume g A/t
repeat 3
  produce p A/t-0 1
  produce p A/t-1 2
end
produce p A/u-1 5
until read g=9
`)
	for name, c := range map[string]struct {
		cut           cut
		failing       string
		want, wantNot string
	}{
		"partitions":   {cut{partitions: 1}, "", "until read g=3", "-1 "},
		"failing wait": {cut{partitions: 1}, "until read g=9", "until read g=9", "-1 "},
		"unread topic": {cut{topics: []string{"u"}}, "", "until read g=9", "A/u"},
		"read topic":   {cut{topics: []string{"t"}}, "", "start u in m", "until"},
		"client":       {cut{clients: []string{"g"}}, "", "produce p A/t-1 2", " g"},
	} {
		before := s.String()
		parsed, text := runner.Reread(c.cut.from(s, c.failing))
		if parsed == nil || !strings.Contains(string(text), c.want) || strings.Contains(string(text), c.wantNot) {
			t.Errorf("%s: want %q and no %q, got:\n%s", name, c.want, c.wantNot, text)
		}
		if s.String() != before {
			t.Fatalf("%s: the cut changed the original", name)
		}
	}
}

func TestHalvingFindsTheNeededNameInFewTries(t *testing.T) {
	var names []string
	for i := range 64 {
		names = append(names, fmt.Sprint("g", i))
	}
	left, tries := len(names), 0
	halve(names, func(gone []string) bool {
		tries++
		if slices.Contains(gone, "g41") {
			return false
		}
		left -= len(gone)
		return true
	})
	if left > fewItems || tries > 11 {
		t.Errorf("%d names are left after %d tries", left, tries)
	}
}
