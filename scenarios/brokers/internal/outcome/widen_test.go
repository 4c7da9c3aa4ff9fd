package outcome

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/format"
)

func TestWidenings(t *testing.T) {
	const head = "scenario x\ncluster A brokers=1\ncluster B brokers=1\ntopic t on A partitions=1 replicas=1\n" +
		"client tx transactional on A\nmirror m from A to B\nmirror m from B to A\n"
	const steps = "produce tx A/t-0 1\nstart t in B/m\nuntil hw B/t-0=1\nafter 1s commit tx\nlive\n"
	for _, test := range []struct {
		name     string
		widening Widening
		steps    string
		want     string // the steps; empty if the widening does not apply
	}{
		{"partitions", Widenings[0], steps, "produce tx A/t-0 1; produce tx A/t-1 1; start t in B/m; after 1s commit tx; live"},
		{"a topic that grows", Widenings[0], "create-partitions t on A partitions=2\n", ""},
		{"topics", Widenings[1], steps,
			"start bystander0 in B/m; produce tx A/t-0 1; start t in B/m; after 1s commit tx; produce writer0 A/bystander0-0 1; live"},
		{"no start", Widenings[1], "produce tx A/t-0 1\n", ""},
		{"clients", Widenings[2], steps,
			"produce tx A/t-0 1; produce tx-twin A/t-0 1; start t in B/m; after 1s commit tx; after 1s commit tx-twin; live"},
	} {
		t.Run(test.name, func(t *testing.T) {
			s, err := format.Parse("x.scn", []byte(head+test.steps))
			if err != nil {
				t.Fatal(err)
			}
			before := string(s.AppendText(nil))
			wide, err := test.widening.Widen(s)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for i := 0; wide != nil && i < len(wide.Steps); i++ {
				got = append(got, wide.Steps[i].String())
			}
			if diff := cmp.Diff([]string{test.want, before}, []string{strings.Join(got, "; "), string(s.AppendText(nil))}); diff != "" {
				t.Errorf("the widened steps, and the original scenario (-want +got):\n%s", diff)
			}
		})
	}
}
