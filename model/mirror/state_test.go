package mirror

import (
	"strings"
	"testing"

	"mirrorsim/cmd/dev/apart"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A manager's state tells apart whatever its future depends on (architecture, "Forks"). Left out are correlations, of which only
// counts whether there is one; what a state that is stored later gets when it is sent; where the world is, which shows in it;
// and what does not outlast the step in which it comes to be.
func TestStateTellsFieldsApart(t *testing.T) {
	found := apart.Found(t, 15)
	state := func(m *Manager) []byte { return m.AppendState(nil) }
	omitted := []string{".offsets.correlation", ".newest.correlation", ".last"} // only the reload checks read last
	for _, w := range []string{".wait", ".fetcher.wait", ".store.wait"} {
		omitted = append(omitted, w+".timer", w+".correlation", w+".failpoint")
	}
	for _, field := range strings.Fields("Kind Mirror Partition Tombstone Life Epoch Offset Previous LeaderEpoch StateEpoch") {
		omitted = append(omitted, ".store.queue."+field)
	}
	found(apart.Collisions(func() *partition {
		return &partition{store: stateStore{queue: make([]record.MirrorState, 1)}, offsets: offsetLowering{acked: make([]bool, 1)},
			divergence: &divergence{}}
	}, func(p *partition) []byte { return p.appendState(nil) }, omitted...))
	found(apart.Collisions(func() *Manager {
		g := &gather{request: &wire.LastMirroredPositionRequest{}, reads: make([]read, 1), asks: make([]ask, 1)}
		return &Manager{gathers: []*gather{g}}
	}, state, ".sequence", ".yielded", ".gathers.reads.correlation", ".gathers.asks.correlation", ".gathers.asks.answer.Topic",
		".gathers.chain.asked", ".gathers.chain.loops", ".keys")) // keys only repeats the ids of the partitions
}

func TestStateTellsActivitiesApart(t *testing.T) {
	found := apart.Found(t, 1)
	found(apart.Collisions(func() *stateRead { return &stateRead{} }, stateWith))
	found(apart.Collisions(func() *transition { return &transition{resume: &stop{}} }, stateWith))
	found(apart.Collisions(func() *alignment { return &alignment{} }, stateWith))
	found(apart.Collisions(func() *fencing { return &fencing{} }, stateWith))
	found(apart.Collisions(func() *uncleanRecovery { return &uncleanRecovery{} }, stateWith))
	found(apart.Collisions(func() *stop { return &stop{} }, stateWith))
	seen := map[string]activity{}
	for _, a := range []activity{nil, &stateRead{}, &transition{}, &alignment{}, &fencing{}, &uncleanRecovery{}, &stop{}, retryInPlace{}} {
		if other, ok := seen[string(stateWith(a))]; ok {
			t.Errorf("%T and %T have the same state", a, other)
		}
		seen[string(stateWith(a))] = a
	}
}

func stateWith[A activity](a A) []byte { return (&partition{activity: a}).appendState(nil) }

func TestStateTellsFailpointsApart(t *testing.T) {
	x, y := id.Partition{Topic: 1}, id.Partition{Topic: 2}
	states := map[string]bool{}
	for _, at := range []point.Point{point.StateStored, point.LogAligned} {
		for _, order := range [][]id.Partition{{x, y}, {y, x}} {
			w := wait{on: onFailpoint, failpoint: at}
			m := &Manager{partitions: []*partition{{id: x, wait: w}, {id: y, wait: w}}, keys: []id.Partition{x, y}, yielded: order}
			states[string(m.AppendState(nil))] = true
		}
	}
	if len(states) != 4 {
		t.Errorf("got %d states for two failpoints in two orders, want 4", len(states))
	}
}
