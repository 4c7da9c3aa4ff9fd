package generate

import (
	"testing"

	"mirrorsim/cmd/dev/storedseed"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

// requireSituations gives each situation a swarm seed that reaches it. reached returns the situations of a seed's run.
func requireSituations(t *testing.T, reached func(t *testing.T, seed uint64) map[string]bool, situations ...string) {
	const rarest = 300 // seeds
	for _, situation := range situations {
		t.Run(situation, func(t *testing.T) {
			storedseed.Require(t, rarest, func(seed uint64) bool { return reached(t, seed)[situation] })
		})
	}
}

func revisionOf(t *testing.T, name string) protocol.Config {
	t.Helper()
	config, err := protocol.Revision(name)
	if err != nil {
		t.Fatal(err)
	}
	return config
}

func TestSwarmReachesTheSituationsOfClientsAndOfTheISR(t *testing.T) {
	testenv.Long(t)
	requireSituations(t, clientAndISRSituations,
		disconnectedWrite, startAfterLeave, topicComesBack, silentElected, removedTogether, leftWaiting)
}

func clientAndISRSituations(t *testing.T, seed uint64) map[string]bool {
	found := map[string]bool{}
	clients := clientSituations{found, map[clientOn]bool{}, map[id.Node]bool{}, map[clientOn]id.Topic{}}
	isr := isrSituations{found, map[replicaOn]typed.PartitionChanged{}, map[replicaOn]id.Duration{}}
	look := func(v runner.View, e *event.Event) {
		if v.Booted() {
			isr.look(v.Ledger(), e)
		}
	}
	options := runner.Options{Protocol: revisionOf(t, "hardened")}.With(runner.Hooks{OnEvent: look}).WithLevel(seed, faults.Swarm)
	options.Deliver = func(at id.Duration, from, to id.Node, body wire.Body) {
		clients.deliver(to, body)
		isr.deliver(at, from, body)
	}
	if _, err := runner.Run(Generate(seed, faults.Swarm), options); err != nil {
		t.Fatal(err)
	}
	return found
}

// TestSwarmGetsLMEWritesRejected has the rate under hardened.
func TestSwarmGetsAnLMEWriteRejectedUnderAddRemove(t *testing.T) {
	testenv.Long(t)
	for name, l := range map[string]*protocol.Leader{"built-in": nil, "reference": referenceLeader("add-remove")} {
		t.Run(name, func(t *testing.T) {
			config := revisionOf(t, "add-remove")
			config.Leader = l
			storedseed.Require(t, 150, func(seed uint64) bool {
				r, err := sampleRun(seed, faults.Swarm, config)
				if err != nil {
					t.Fatal(err)
				}
				return r.rejectedLMEWrites > 0
			})
		})
	}
}
