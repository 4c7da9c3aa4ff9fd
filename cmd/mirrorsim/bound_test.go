package main

import "testing"

// A message that is in flight for days keeps this run from becoming idle, so that it reaches the bound on its work and violates nothing.
// Its name marks it as generated, because a runbook would be simulated to its end.
const neverIdle = `scenario seed-1-none
cluster A brokers=2
topic t on A partitions=1 replicas=2
client p producer on A
fault late p>A by=20d api=ProduceRequest overtaken
produce p A/t-0 1
wait 30d
`

func TestNoCommandPassesARunThatReachesTheBound(t *testing.T) {
	sweeps(t)
	file := runbookFile(t, neverIdle)
	wantText(t, "run "+file, exitUnknown, "", "reached the bound on its work")
	wantText(t, "scenarios verify --allow-known "+file, exitUnknown, "", "reached the bound on its work")
	wantText(t, "explore --departures 0 --crashes 0 "+file, exitUnknown, "", "skips no idle time", "not complete .work-bound.")
	for _, command := range []string{"explain", "shrink", "doom"} {
		wantText(t, command+" "+file, exitUnknown, "does not fail", "reached the bound on its work")
	}
}
