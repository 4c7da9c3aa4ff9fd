package acceptance

import "testing"

// BenchmarkEstate runs the same disaster runbook on 240 and on 2,400 partitions.
func BenchmarkEstate(b *testing.B) {
	for _, name := range []string{"estate-tenth", "estate"} {
		b.Run(name, func(b *testing.B) {
			text := readFile(b, "../../testdata/estate/"+name+".scn")
			for b.Loop() {
				r := runText(b, text)
				if r.Violated() {
					b.Fatalf("%s does not hold: %v %v", name, r.ViolatedProperties(), r.Failures)
				}
				b.ReportMetric(float64(r.Events), "events")
				b.ReportMetric(float64(r.Deliveries), "inputs")
			}
		})
	}
}
