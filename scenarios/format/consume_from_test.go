package format

import (
	"strings"
	"testing"
)

const consumeFromHead = `scenario s
cluster A brokers=1
topic one on A partitions=1 replicas=1
topic two on A partitions=2 replicas=1
client r consumer on A
client g group on A
`

func TestConsumeFromPrintsAsItParses(t *testing.T) {
	for line, want := range map[string]string{
		"consume r A/two-1 from=0":                           "consume r A/two-1 from=0",
		"consume r A/one from=48":                            "consume r A/one-0 from=48",
		"consume r A/two-0 from=7 reset=none read-committed": "consume r A/two-0 read-committed reset=none from=7",
	} {
		s, err := Parse("s.scn", []byte(consumeFromHead+line))
		if err != nil {
			t.Fatal(err)
		}
		if got := string(s.Steps[0].Do.AppendText(nil)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestConsumeFromRefusesBadForms(t *testing.T) {
	for line, want := range map[string]string{
		"consume r A/two from=3":    "an offset belongs to one partition",
		"consume r A/* from=3":      "an offset belongs to one partition",
		"consume g A/one-0 from=3":  "a group starts at its committed offset",
		"consume r A/one-0 from=-1": "invalid number",
		"consume r A/one-0 from=x":  "invalid number",
		"consume r A/one-0 from=":   "from=",
		"consume r A/none from=3":   "topic",
	} {
		_, err := Parse("s.scn", []byte(consumeFromHead+line))
		if err == nil || !strings.Contains(err.Error(), "s.scn:7") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}

func TestConsumeFromShrinksToEachOfItsParts(t *testing.T) {
	a := &Consume{Client: "r", From: TP{Cluster: "A", Topic: "one"}, ReadCommitted: true, Seeks: true, Offset: 5}
	var got []string
	for _, simpler := range a.Simpler() {
		got = append(got, string(simpler.AppendText(nil)))
	}
	if got, want := strings.Join(got, "; "), "consume r A/one-0; consume r A/one-0 from=5"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
