package ledger

import (
	"bytes"
	"strings"
	"testing"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// chainAfter returns the ledger of a chain from A to B to C after the steps. Step i is event i+1. "+B" starts the mirror on B, "-B" stops
// it, "=B" pauses it, "<B" lets B fetch, and "!A" damages the log of A.
func chainAfter(steps string) *Ledger {
	l := NewLedger(Topology{Cluster: []id.Cluster{origin, middle, checked}})
	fold := func(c id.Cluster, index uint64, x typed.Event) {
		e := x.Pack()
		e.Node, e.Index = id.Node(c), index
		l.Fold(&e)
	}
	fold(middle, 0, typed.MirrorCreated{Mirror: 1, Source: origin})
	fold(checked, 0, typed.MirrorCreated{Mirror: 1, Source: middle})
	l.addPart(mirroredPartition)
	desired := map[byte]record.Desired{'+': record.WantMirroring, '-': record.WantStopped, '=': record.WantPaused}
	for i, step := range strings.Fields(steps) {
		switch c, index := id.Cluster(step[1]-'A'), uint64(i+1); step[0] {
		case '!':
			l.damageAt(index, c, mirroredPartition, &record.Batch{})
		case '<':
			fold(c, index, typed.MirrorFetched{Partition: mirroredPartition, Mirror: 1, Code: wire.OK})
		default:
			fold(c, index, typed.IntentChanged{Topic: mirroredPartition.Topic, Mirror: 1, Desired: desired[step[0]]})
		}
	}
	return l
}

func TestDamageReachesOnlyThroughLaterMirroring(t *testing.T) {
	for _, c := range []struct {
		name, steps string
		observed    uint64
		want        bool
	}{
		{"own damage before the observation", "!C", 2, true},
		{"own damage at the observation", "+C !C", 2, true},
		{"own damage after the observation", "+C !C", 1, false},
		{"while mirroring", "+C !B -C", 0, true},
		{"while paused", "+C =C !B -C", 0, true},
		{"before the start", "!B +C -C", 0, true},
		{"after the stop", "+C -C !B", 0, false},
		{"after the stop, and mirrored again", "+C -C !B +C", 0, true},
		{"mirrored again after the observation", "+C -C !B +C", 3, false},
		{"fetched by a deposed leader", "+C -C !B <C", 0, true},
		{"after a deposed leader's fetch", "+C -C <C !B", 0, false},
		{"through a chain", "+B +C !A", 0, true},
		{"through mirrors that run in turn", "!A +B -B +C -C", 0, true},
		{"through mirrors that run in the wrong order", "!A +C -C +B", 0, false},
		{"after the first mirror has stopped", "+B +C -B !A", 0, false},
		{"after the second mirror has stopped", "+B +C -C !A", 0, false},
	} {
		log := depend.At(checked, mirroredPartition).AsOf(c.observed).Log(committed.Any)
		if got := chainAfter(c.steps).Histories.DamageTo(log) != ""; got != c.want {
			t.Errorf("%s (%s): the damage counts on C: %t, want %t", c.name, c.steps, got, c.want)
		}
	}
}

func TestStateTellsHowFarDamageHasReached(t *testing.T) {
	state := func(steps string) []byte { return chainAfter(steps).AppendState(nil) }
	if bytes.Equal(state("+C !B -C"), state("+C -C !B")) {
		t.Error("damage before and after the stop give the same state")
	}
	if !bytes.Equal(state("+C !B -C"), state("+C -C !B +C -C")) {
		t.Error("the state depends on when the damage reached C")
	}
}

func TestCloneIsolatesTheEndOfAFlow(t *testing.T) {
	l := chainAfter("+C")
	l.Clone().addPart(mirroredPartition).setFlows(checked, 0, 2)
	if l.addPart(mirroredPartition).flowingInto(checked) != 1<<middle {
		t.Error("the clone has ended the original's flow")
	}
}
