package linearize

import (
	"fmt"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A window that inOrder accepts never reaches porcupine, so inOrder must accept only linearizable windows.
func TestInOrderAcceptsNothingThatPorcupineRejects(t *testing.T) {
	t.Run("log", func(t *testing.T) { compareWithPorcupine(t, drawLogAct) })
	t.Run("mirror state", func(t *testing.T) { compareWithPorcupine(t, drawEntryAct) })
	t.Run("desired state", func(t *testing.T) { compareWithPorcupine(t, drawIntentAct) })
}

// The kinds of window. The comparison proves little for a model unless every kind occurs.
const (
	fitsAsRecorded = "linearizable in the recorded order"
	fitsReordered  = "linearizable only in another order"
	wrongResults   = "not linearizable, whatever the times"
	wrongTimes     = "not linearizable, although the results fit the recorded order"
)

func compareWithPorcupine[S specified](t *testing.T, drawAct func(*rapid.T, S) act[S]) {
	const windowsPerCheck = 50
	seen := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		for range windowsPerCheck {
			init, ops := drawWindow(t, drawAct)
			accepted, linearizable := inOrder(init, ops), porcupine.CheckOperations(specification(init), ops)
			switch {
			case accepted && !linearizable:
				t.Fatalf("inOrder accepts a window that porcupine rejects:\n%s", listed(init, ops))
			case accepted:
				seen[fitsAsRecorded]++
			case linearizable:
				seen[fitsReordered]++
			case porcupine.CheckOperations(specification(init), retimed(ops, 1)):
				seen[wrongTimes]++
			case !porcupine.CheckOperations(specification(init), retimed(ops, 0)):
				seen[wrongResults]++
			}
		}
	})
	for _, kind := range []string{fitsAsRecorded, fitsReordered, wrongResults, wrongTimes} {
		t.Logf("%4d windows were %s", seen[kind], kind)
		if seen[kind] == 0 {
			t.Errorf("no generated window was %s", kind)
		}
	}
}

func listed[S specified](init S, ops []porcupine.Operation) string {
	names := &id.Names{}
	lines := []string{"initially " + init.describe(names)}
	for _, op := range ops {
		lines = append(lines, fmt.Sprintf("[%d, %d] %s", op.Call, op.Return, spoken(names, op)))
	}
	return strings.Join(lines, "\n")
}

// retimed returns the operations as instants that are step apart. With a step of 0 they are all concurrent.
func retimed(ops []porcupine.Operation, step int64) []porcupine.Operation {
	var list []porcupine.Operation
	for i, op := range ops {
		op.Call, op.Return = step*int64(i), step*int64(i)
		list = append(list, op)
	}
	return list
}

// drawWindow returns an initial state and a few operations. Most are valid in the state that their predecessors leave. Their times
// roughly follow the recorded order, and are close enough for ties, overlaps and inversions.
func drawWindow[S specified](t *rapid.T, drawAct func(*rapid.T, S) act[S]) (init S, ops []porcupine.Operation) {
	for range rapid.IntRange(0, 2).Draw(t, "operations before the window") {
		init, _ = drawAct(t, init).apply(init)
	}
	var w window[S]
	state := init
	for i := range rapid.IntRange(1, 6).Draw(t, "operations") {
		a := drawAct(t, state)
		for range rapid.SampledFrom([]int{8, 8, 8, 0}).Draw(t, "attempts at a valid operation") {
			if _, valid := a.apply(state); !valid {
				a = drawAct(t, state)
			}
		}
		state, _ = a.apply(state)
		call := uint64(i + rapid.IntRange(0, 4).Draw(t, "call"))
		if duration := rapid.IntRange(-1, 3).Draw(t, "duration"); duration < 0 {
			w.claim(id.Node(i), a, call)
		} else {
			w.tell(id.Node(i), a, call, call+uint64(duration))
		}
	}
	if rapid.Bool().Draw(t, "record the last two operations in the other order") && len(w.ops) > 1 {
		last := len(w.ops) - 1
		w.ops[last-1], w.ops[last] = w.ops[last], w.ops[last-1]
	}
	return init, w.ops
}

// near returns n or one of its neighbors.
func near(t *rapid.T, n int64) int64 {
	return n + rapid.SampledFrom([]int64{0, 0, -1, 1}).Draw(t, "error")
}

func drawDefect(t *rapid.T) defect {
	return rapid.SampledFrom([]defect{"", "", "", "", "", "it has a defect"}).Draw(t, "defect")
}

func drawLogAct(t *rapid.T, s logState) act[logState] {
	offset := near(t, int64(s))
	return rapid.SampledFrom([]act[logState]{
		&appendAct{defect: drawDefect(t), after: offset, base: offset, end: offset + 1},
		&fetchAct{defect: drawDefect(t), to: offset},
		&leaderAct{below: offset},
	}).Draw(t, "operation")
}

func drawEntryAct(t *rapid.T, s entryState) act[entryState] {
	if rapid.Bool().Draw(t, "read") {
		return &readAct{got: version{s.state, int32(near(t, int64(s.epoch))), s.run}}
	}
	kind := record.MirrorPartitionState
	if rapid.Bool().Draw(t, "write the last mirrored epoch") {
		kind = record.LastMirroredEpochs
	}
	return &writeAct{defect: drawDefect(t), order: s.writes + 1, record: &record.MirrorState{
		Kind:        kind,
		Tombstone:   rapid.IntRange(0, 7).Draw(t, "tombstone") == 7,
		State:       record.State(rapid.IntRange(1, record.States-1).Draw(t, "state")),
		StateEpoch:  int32(near(t, int64(s.epoch)+1)),
		LeaderEpoch: int32(near(t, int64(s.highest))),
		Epoch:       rapid.Int32Range(0, 1).Draw(t, "last mirrored epoch"),
	}}
}

func drawIntentAct(t *rapid.T, s intentState) act[intentState] {
	to := intentState{
		desired: rapid.SampledFrom([]record.Desired{record.WantMirroring, record.WantStopped, record.WantPaused}).Draw(t, "desired"),
		mirror:  id.Mirror(rapid.IntRange(1, 2).Draw(t, "mirror")),
	}
	code := rapid.SampledFrom([]wire.Code{wire.OK, wire.TopicAlreadyInClusterMirror, wire.TopicNotInClusterMirror}).Draw(t, "code")
	return rapid.SampledFrom([]act[intentState]{
		&requestAct{desired: to.desired, mirror: to.mirror, code: code, name: "an admin", resume: rapid.Bool().Draw(t, "resume")},
		&intentAct{s},
		&intentAct{to},
		&commandAct{to, "a discovery, or a stop by pattern"},
		&commandAct{intentState{}, "a deletion"},
	}).Draw(t, "operation")
}
