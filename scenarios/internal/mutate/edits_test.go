package mutate

import (
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func TestEditSplitsAConsumeOfAWholeTopic(t *testing.T) {
	s, err := format.Parse("x.scn", []byte(`scenario x
cluster A brokers=1
topic t on A partitions=2 replicas=1
client g group on A
after 1s consume g A/t read-committed
`))
	if err != nil {
		t.Fatal(err)
	}
	edited, _, err := Edit(s, runner.Options{}, nil, faults.Swarm)
	const want = "after 1s consume g A/t-0 read-committed\nconsume g A/t-1 read-committed\n"
	if err != nil || !strings.Contains(edited.String(), want) {
		t.Errorf("%v\n%v", err, edited)
	}
}
