package generate

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

// Other faults get about one LME write in a thousand rejected, which hardly tests how a leader handles that.
//
//test:slow
func TestSwarmGetsLMEWritesRejected(t *testing.T) {
	testenv.Long(t)
	for _, revision := range []string{"hardened", "add-remove"} {
		config, err := protocol.Revision(revision)
		if err != nil {
			t.Fatal(err)
		}
		for name, l := range map[string]*protocol.Leader{
			"built-in":  nil,
			"reference": {Name: "reference", Revision: revision, New: leader.NewReference},
		} {
			config.Leader = l
			writes, rejected := countLMEWrites(t, config, 300)
			t.Logf("%s, %s leader: %d of %d LME writes are rejected", revision, name, rejected, writes)
			if writes == 0 || 150*rejected < writes {
				t.Errorf("%s, %s leader: %d of %d LME writes are rejected, want at least 1 in 150", revision, name, rejected, writes)
			}
		}
	}
}

// countLMEWrites counts the LME writes of some swarm runs, and the rejections that reached their writer.
func countLMEWrites(t *testing.T, config protocol.Config, seeds uint64) (writes, rejected int) {
	t.Helper()
	count := func(e *event.Event) {
		switch e.Kind {
		case event.PositionWriteCalled:
			writes++
		case event.PositionWriteReturned:
			if code := typed.AsPositionWriteReturned(e).Code; code == wire.FencedLeaderEpoch || code == wire.FencedStateEpoch {
				rejected++
			}
		}
	}
	for seed := range seeds {
		options := runner.Options{Protocol: config, Observers: []runner.Observer{runner.Listener(count)}}.WithLevel(seed, faults.Swarm)
		if _, err := runner.Run(Generate(seed, faults.Swarm), options); err != nil {
			t.Fatal(err)
		}
	}
	return writes, rejected
}
