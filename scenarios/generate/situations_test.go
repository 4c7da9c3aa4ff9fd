package generate

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

//test:slow
func TestSwarmReachesTheSituationsOfClientsAndOfTheISR(t *testing.T) {
	testenv.Long(t)
	const seeds = 400
	config, err := protocol.Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	runs := map[string]int{}
	for seed := range uint64(seeds) {
		found := map[string]bool{}
		clients := clientSituations{found, map[clientOn]bool{}, map[id.Node]bool{}, map[clientOn]id.Topic{}}
		isr := isrSituations{found, map[replicaOn]typed.PartitionChanged{}, map[replicaOn]id.Duration{}}
		look := func(v runner.View, e *event.Event) {
			if v.Booted() {
				isr.look(v.Ledger(), e)
			}
		}
		options := runner.Options{Protocol: config}.With(runner.Hooks{OnEvent: look}).WithLevel(seed, faults.Swarm)
		options.Deliver = func(at id.Duration, from, to id.Node, body wire.Body) {
			clients.deliver(to, body)
			isr.deliver(at, from, body)
		}
		if _, err := runner.Run(Generate(seed, faults.Swarm), options); err != nil {
			t.Fatal(err)
		}
		for situation, met := range found {
			runs[situation] += int(id.Bit(met))
		}
	}
	for _, situation := range []string{disconnectedWrite, startAfterLeave, topicComesBack, silentElected, removedTogether, leftWaiting} {
		t.Logf("%d of %d runs have %s", runs[situation], seeds, situation)
		if runs[situation] < 2 {
			t.Errorf("fewer than 2 runs have %s", situation)
		}
	}
}
