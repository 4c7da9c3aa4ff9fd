package plan_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/scenarios/plan"
)

// East is unreachable and the mirror is 250 records behind. What does a failover lose?
func ExamplePlan_Run() {
	p, err := plan.Parse("failover.yaml", []byte(`
plan: failover
clusters: {east: {reachable: false}, west: {}}
mirrors: {dr: {from: east, to: west}}
topics:
  orders:
    mirror: dr
    partitions:
      0:
        east: {replicas: [1, 2, 3], log-start: 0, end: 7000000250}
        west: {replicas: [4, 5, 6], log-start: 0, end: 7000000000}
        state: MIRRORING
producers: {}
ask: [Q1]
steps:
  - stop: {mirror: dr}
`))
	if err != nil {
		log.Fatal(err)
	}
	report, err := p.Run(context.Background(), plan.Options{Count: 10})
	if err != nil {
		log.Fatal(err)
	}
	worst := report.Answers[0].Items[0]
	fmt.Printf("%s: %s\n", worst.Subject, worst.Sentence)
	// Output: orders-0: 250 records lost in 10 of 10 runs
}
