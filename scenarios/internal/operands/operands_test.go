package operands

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/format"
)

func TestOf(t *testing.T) {
	const head = `scenario operands
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=2 replicas=1
client g group on A
mirror m-1 from A to B
`
	on := func(cluster string, partition int) format.TP {
		return format.TP{Cluster: cluster, Topic: "t", Partition: partition}
	}
	for statement, want := range map[string]Operands{
		"consume g A/t-1":            {Partitions: []format.TP{on("A", 1)}, Clients: []string{"g"}},
		"until leo A/t-0@a0=1":       {Partitions: []format.TP{on("A", 0)}},
		"until writable B/t":         {Partitions: []format.TP{on("B", format.AllPartitions)}},
		"until same-log A/t-1 B/t-1": {Partitions: []format.TP{on("A", 1), on("B", 1)}},
		"start t in B/m-1":           {Topics: []string{"t"}}, // the mirror is spelled like a partition
		"start * in m-1":             {},
		"expect no-loss":             {},
		"expect reads g=1":           {Clients: []string{"g"}},
	} {
		s, err := format.Parse("operands.scn", []byte(head+statement+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		var do any
		if len(s.Steps) > 0 {
			do = s.Steps[0].Do
		} else {
			do = s.Expect[0].Do
		}
		if diff := cmp.Diff(want, Of(do)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", statement, diff)
		}
	}
}
