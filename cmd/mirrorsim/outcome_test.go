package main

import (
	"encoding/json"
	"testing"
)

// outcomeEstate has two topics with a group each, and a third that no client uses.
const outcomeEstate = `scenario outcome
cluster east brokers=3
cluster west brokers=3
topic orders on east partitions=2 replicas=3 retention.ms=86400000
topic pay on east partitions=1 replicas=3
topic spare on east partitions=1 replicas=3
client shop producer on east
client till transactional on east
client ship group on east
client bill group on east
mirror m from east to west
start * in m
consume ship east/orders
consume bill east/pay read-committed
produce shop east/orders-1 4
produce till east/pay-0 2
commit till
wait 10s
`

func TestProbesChangeNothingInTheRun(t *testing.T) {
	type run struct {
		Hash   string
		Events int
	}
	runOf := func(lines string) (r run) {
		file := runbookFile(t, outcomeEstate+lines+"produce shop east/orders-0 1\n")
		code, out, diag := command("run", file, "--seed", "5", "--json")
		if err := json.Unmarshal([]byte(out), &r); err != nil || code != 0 || r.Hash == "" {
			t.Fatalf("exit %d, %v: %s%s", code, err, out, diag)
		}
		return r
	}
	if plain, probed := runOf(""), runOf("expect serving * on east\nexpect standby * on west\n"); plain != probed {
		t.Errorf("the run is %+v without the expectations, and %+v with them", plain, probed)
	}
}
