package format

import (
	"strings"
	"testing"
)

const processHead = `scenario s
cluster A brokers=1
topic a on A partitions=2 replicas=1
topic b on A partitions=1 replicas=1
topic c on A partitions=1 replicas=1
client app processor on A
client next processor on A
client g group on A
`

func TestProcessPrintsAsItParses(t *testing.T) {
	for line, want := range map[string]string{
		"process app A/a to b,c": "process app A/a-* to b,c",
		"process app A/a-1 to b": "process app A/a-1 to b",
	} {
		s, err := Parse("s.scn", []byte(processHead+line))
		if err != nil {
			t.Fatal(err)
		}
		if got := string(s.Steps[0].Do.AppendText(nil)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestProcessRefusesBadForms(t *testing.T) {
	for lines, want := range map[string]string{
		"process app A/a to b\nexpect exactly-once app except":                       "s.scn:10",
		"process app A/a to b\nexpect exactly-once app except several=1":             "no allowance of exactly-once",
		"process app A/a to b\nexpect exactly-once app except several<=1 several<=2": "given twice",
		"process g A/a to b":                             "s.scn:9",
		"process app A/a":                                "s.scn:9",
		"process app A/a to none":                        "s.scn:9",
		"process app A/a to b,b":                         "s.scn:9",
		"process app A/* to b":                           "needs its input topic by name",
		"process app A/a to a":                           "would become inputs of this step again",
		"process app A/a to b\nprocess next A/b to a":    "would become inputs of this step again",
		"process app A/a to b\nprocess app A/a to c":     "an earlier step gives app other outputs for a",
		"process app A/a to b\nprocess app A/b to c":     "cannot read a topic that it writes",
		"process app A/a to b\nexpect exactly-once g":    "s.scn:10",
		"process app A/a to b\nconsume app A/a":          "s.scn:10",
		"process app A/a to b\nproduce app A/b-0 1":      "s.scn:10",
		"process app A/a to b\nexpect exactly-once none": "s.scn:10",
	} {
		if _, err := Parse("s.scn", []byte(processHead+lines)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", lines, err, want)
		}
	}
}

func TestProcessShrinksToFewerOutputsAndOnePartition(t *testing.T) {
	a := &Process{Client: "app", From: TP{Cluster: "A", Topic: "a", Partition: AllPartitions}, To: []string{"b", "c"}}
	var got []string
	for _, simpler := range a.Simpler() {
		got = append(got, string(simpler.AppendText(nil)))
	}
	want := "process app A/a-* to c; process app A/a-* to b; process app A/a-0 to b,c"
	if got := strings.Join(got, "; "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
