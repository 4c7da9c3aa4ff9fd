package checkers

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// paused is mirrored, and B's mirror paused.
func paused() *builder {
	b := mirrored()
	b.intent(clusterB, record.WantPaused)
	b.store(clusterB, record.Pausing)
	b.on(b0, typed.MirrorFetchStopped{Mirror: mirrorM, LeaderEpoch: b.epoch[clusterB], LogEnd: b.end(b0)})
	b.store(clusterB, record.Paused)
	return b
}

// mirrorOne takes one more record on A, and b0 appends it from its mirror.
func (b *builder) mirrorOne() {
	b.produce(p1, clusterA, b.data(p1, 1, 7, int32(len(b.logs[a0]))))
	x := b.logs[a0][len(b.logs[a0])-1]
	b.append(b.leader[clusterB], x.At(b.end(b.leader[clusterB]), x.LeaderEpoch), event.FromMirror)
}

// later moves what follows in the history.
func (b *builder) later(d id.Duration, then func()) {
	n := len(b.events)
	then()
	for i := n; i < len(b.events); i++ {
		b.events[i].At += d
	}
}

func TestIntentDefectsAreReported(t *testing.T) {
	for _, d := range []defect{
		{"a response in flight is applied while PAUSED", IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source in leader epoch 0, after PAUSED was stored and the " +
				"fetcher was removed"},
			func(*testing.T) []event.Event {
				b := paused()
				b.mirrorOne()
				return b.events
			}},
		{"after STOPPED", IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 4 (leader epoch 0) from the source in leader epoch 1, after STOPPED was stored and the " +
				"fetcher was removed"},
			func(*testing.T) []event.Event {
				b := stopped()
				b.mirrorOne()
				return b.events
			}},
		{"in STOPPING, when the fetcher is removed", IntentObeyed, []string{"after STOPPING was stored and the fetcher was removed"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.stopWith(clusterB, b.mirrorOne)
				return b.events
			}},
		{"a leader that sees the stop goes on", IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source 130011ms after it saw the desired state 'stopped', and " +
				"no fault explains the delay",
				"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source 130011ms after it saw the desired state 'stopped', and " +
					"no fault explains the delay"},
			func(*testing.T) []event.Event {
				b := mirrored()
				b.intent(clusterB, record.WantStopped)
				b.later(130*id.Second, b.mirrorOne)
				return b.events
			}},
	} {
		t.Run(d.name, d.run)
	}
}

// stopIn is a stop up to STOPPING.
func (b *builder) stopIn() {
	b.intent(clusterB, record.WantStopped)
	b.store(clusterB, record.Stopping)
}

// obeyed is what a leader may do while a pause or a stop is on its way.
var obeyed = []struct {
	name  string
	want  Status
	build func(b *builder)
}{
	{"appends until the fetchers step is done", NotExercised, func(b *builder) {
		b.stopIn()
		b.mirrorOne()
	}},
	{"a new leader that has not run the action yet", Holds, func(b *builder) {
		b.stopIn()
		b.on(b0, typed.StopStepDone{Mirror: mirrorM, Step: protocol.StepFetchers, LogEnd: b.end(b0)})
		b.elect(clusterB, b1, event.CleanElection)
		b.mirrorOne()
	}},
	{"a leader that was deposed and does not know it", Holds, func(b *builder) {
		x := b.data(p1, 1, -1, -1)
		b.elect(clusterB, b1, event.CleanElection)
		b.stopIn()
		b.on(b1, typed.StopStepDone{Mirror: mirrorM, Step: protocol.StepFetchers, LeaderEpoch: 1, LogEnd: b.end(b1)})
		b.append(b0, x, event.FromMirror)
	}},
	{"resumed", Holds, func(b *builder) {
		b.events = paused().events
		b.intent(clusterB, record.WantMirroring)
		b.store(clusterB, record.Mirroring)
		b.mirrorOne()
	}},
	{"a pause that was not stored", NotExercised, func(b *builder) {
		b.intent(clusterB, record.WantPaused)
		b.later(100*id.Second, b.mirrorOne)
	}},
	{"the coordinator does not answer", NotExercised, func(b *builder) {
		b.intent(clusterB, record.WantStopped)
		ask := func() { b.on(b0, typed.StateWriteCalled{Mirror: mirrorM, State: record.Stopping}) }
		ask()
		b.later(100*id.Second, func() { ask(); b.later(30*id.Second, b.mirrorOne) })
	}},
	{"the coordinator refuses", NotExercised, func(b *builder) {
		b.intent(clusterB, record.WantStopped)
		b.on(b0, typed.StateReadCalled{Mirror: mirrorM})
		b.later(100*id.Second, func() {
			b.on(b0, typed.StateReadReturned{Mirror: mirrorM, Code: wire.RequestTimedOut})
			b.later(30*id.Second, b.mirrorOne)
		})
	}},
	{"a link was cut meanwhile", NotExercised, func(b *builder) {
		b.intent(clusterB, record.WantStopped)
		b.later(100*id.Second, func() {
			b.emit(b0, typed.LinkSet{To: b1})
			b.later(30*id.Second, b.mirrorOne)
		})
	}},
	{"a broker that was restarted has not seen it", NotExercised, func(b *builder) {
		b.intent(clusterB, record.WantStopped)
		b.emit(b0, typed.Crashed{})
		b.emit(b0, typed.Started{})
		b.later(130*id.Second, b.mirrorOne)
	}},
}

func TestIntentIsNotReported(t *testing.T) {
	for _, c := range obeyed {
		t.Run(c.name, func(t *testing.T) {
			b := mirrored()
			c.build(b)
			if v := verdictOf(t, judge(t, b.events), IntentObeyed.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
