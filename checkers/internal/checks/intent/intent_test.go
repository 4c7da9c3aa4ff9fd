package intent_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

func TestIntentDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"a response in flight is applied while PAUSED", property.IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source in leader epoch 0, after PAUSED was stored and the " +
				"fetcher was removed"},
			func(*testing.T) []event.Event {
				b := Paused()
				b.MirrorOne()
				return b.Events
			}},
		{"after STOPPED", property.IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 4 (leader epoch 0) from the source in leader epoch 1, after STOPPED was stored and the " +
				"fetcher was removed"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.MirrorOne()
				return b.Events
			}},
		{"in STOPPING, when the fetcher is removed", property.IntentObeyed, []string{"after STOPPING was stored and the fetcher was removed"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.StopWith(ClusterB, b.MirrorOne)
				return b.Events
			}},
		{"a leader that sees the stop goes on", property.IntentObeyed,
			[]string{"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source 130011ms after it saw the desired state 'stopped', and " +
				"no fault explains the delay",
				"B/t-0 on b0 appended offset 3 (leader epoch 0) from the source 130011ms after it saw the desired state 'stopped', and " +
					"no fault explains the delay"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Intent(ClusterB, record.WantStopped)
				b.Later(130*id.Second, b.MirrorOne)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

// obeyed is what a leader may do while a pause or a stop is on its way.
var obeyed = []struct {
	name  string
	want  property.Status
	build func(b *Builder)
}{
	{"appends until the fetchers step is done", property.NotExercised, func(b *Builder) {
		b.StopIn()
		b.MirrorOne()
	}},
	{"a new leader that has not run the action yet", property.Holds, func(b *Builder) {
		b.StopIn()
		b.On(B0, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LogEnd: b.End(B0)})
		b.Elect(ClusterB, B1, event.CleanElection)
		b.MirrorOne()
	}},
	{"a leader that was deposed and does not know it", property.Holds, func(b *Builder) {
		x := b.Data(P1, 1, -1, -1)
		b.Elect(ClusterB, B1, event.CleanElection)
		b.StopIn()
		b.On(B1, typed.StopStepDone{Mirror: MirrorM, Step: protocol.StepFetchers, LeaderEpoch: 1, LogEnd: b.End(B1)})
		b.Append(B0, x, event.FromMirror)
	}},
	{"resumed", property.Holds, func(b *Builder) {
		b.Events = Paused().Events
		b.Intent(ClusterB, record.WantMirroring)
		b.Store(ClusterB, record.Mirroring)
		b.MirrorOne()
	}},
	{"a pause that was not stored", property.NotExercised, func(b *Builder) {
		b.Intent(ClusterB, record.WantPaused)
		b.Later(100*id.Second, b.MirrorOne)
	}},
	{"the coordinator does not answer", property.NotExercised, func(b *Builder) {
		b.Intent(ClusterB, record.WantStopped)
		ask := func() { b.On(B0, typed.StateWriteCalled{Mirror: MirrorM, State: record.Stopping}) }
		ask()
		b.Later(100*id.Second, func() { ask(); b.Later(30*id.Second, b.MirrorOne) })
	}},
	{"the coordinator refuses", property.NotExercised, func(b *Builder) {
		b.Intent(ClusterB, record.WantStopped)
		b.On(B0, typed.StateReadCalled{Mirror: MirrorM})
		b.Later(100*id.Second, func() {
			b.On(B0, typed.StateReadReturned{Mirror: MirrorM, Code: wire.RequestTimedOut})
			b.Later(30*id.Second, b.MirrorOne)
		})
	}},
	{"a link was cut meanwhile", property.NotExercised, func(b *Builder) {
		b.Intent(ClusterB, record.WantStopped)
		b.Later(100*id.Second, func() {
			b.Emit(B0, typed.LinkSet{To: B1})
			b.Later(30*id.Second, b.MirrorOne)
		})
	}},
	{"a broker that was restarted has not seen it", property.NotExercised, func(b *Builder) {
		b.Intent(ClusterB, record.WantStopped)
		b.Emit(B0, typed.Crashed{})
		b.Emit(B0, typed.Started{})
		b.Later(130*id.Second, b.MirrorOne)
	}},
}

func TestIntentIsNotReported(t *testing.T) {
	for _, c := range obeyed {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.IntentObeyed.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
