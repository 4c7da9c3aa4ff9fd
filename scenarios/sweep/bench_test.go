package sweep_test

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// BenchmarkSwarm measures one swarm seed with every check, for profiling.
func BenchmarkSwarm(b *testing.B) {
	for _, revision := range []string{"aligned", "hardened"} {
		b.Run(revision, func(b *testing.B) {
			design, err := runner.Choose(nil, revision, nil)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			report, err := sweep.Sweep(b.Context(), sweep.SweepOptions{Count: b.N, Jobs: 1, Level: faults.Swarm, Designs: []*runner.Design{design}})
			if err != nil {
				b.Fatal(err)
			}
			b.ReportMetric(float64(report.Deliveries)/float64(b.N), "deliveries/op")
		})
	}
}
