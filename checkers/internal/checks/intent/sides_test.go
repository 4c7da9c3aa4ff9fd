package intent_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

func TestSideDefectsAreReported(t *testing.T) {
	for _, d := range []Defect{
		{"a mirror says that it takes client writes", property.OneWritableSide,
			[]string{"B/t-0 mirrors cluster A, where a0 accepts client writes, but B/t-0 on b0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.On(B0, typed.WritableChanged{Mirror: MirrorM, Writable: true})
				return b.Events
			}},
		{"a new leader that knows no state takes a client's batch", property.OneWritableSide,
			[]string{"but B/t-0 on b1 also accepts them, in leader epoch 1"}, func(*testing.T) []event.Event {
				b := Mirrored()
				b.Elect(ClusterB, B1, event.CleanElection)
				b.Append(B1, b.Data(P2, 1, -1, -1), event.FromClient)
				return b.Events
			}},
		{"the old source stays writable when it is fenced", property.OneWritableSide,
			[]string{"A/t-0 mirrors cluster B, where b0 accepts client writes, but A/t-0 on a0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := Stopped()
				b.Start(ClusterA, true, 3, event.Diverged)
				b.On(A0, typed.WritableChanged{Mirror: MirrorM, Writable: true})
				return b.Events
			}},
		{"the source takes a batch only afterwards", property.OneWritableSide, []string{"but B/t-0 on b0 also accepts them, in leader epoch 0"},
			func(*testing.T) []event.Event {
				b := Mirrored()
				b.Leader[ClusterA] = id.None
				b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
				b.On(B0, typed.WritableChanged{Mirror: MirrorM, Writable: true})
				b.Elect(ClusterA, A0, event.CleanElection)
				return b.Events
			}},
	} {
		t.Run(d.Name, Detects(d))
	}
}

func TestSidesAreNotReported(t *testing.T) {
	for _, c := range []struct {
		name  string
		want  property.Status
		build func(b *Builder)
	}{
		{"after a stop both sides are writable", property.Holds, func(b *Builder) { b.StopMirror(ClusterB) }},
		{"a deposed leader does not know it", property.Holds, func(b *Builder) {
			x := b.Data(P2, 1, -1, -1)
			b.Elect(ClusterB, B1, event.CleanElection)
			b.On(B0, typed.WritableChanged{Mirror: MirrorM, Writable: true})
			b.Append(B0, x, event.FromClient)
		}},
		{"the other side has no leader", property.Holds, func(b *Builder) {
			b.Leader[ClusterA] = id.None
			b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
			b.On(B0, typed.WritableChanged{Mirror: MirrorM, Writable: true})
			b.On(B0, typed.WritableChanged{Mirror: MirrorM})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.OneWritableSide.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	b := &Builder{}
	b.Boot()
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 0))
	if v := VerdictOf(t, Judge(t, b.Events), property.OneWritableSide.String()); v.Status != property.NotExercised {
		t.Errorf("without a mirror: %v", v.Status)
	}
}

// Both sides are writable from the stop until the old source is fenced.
func TestBothWritable(t *testing.T) {
	b := Mirrored()
	if d := Fold(b).LossReport(T0).BothWritable; d != 0 {
		t.Errorf("both sides writable for %v before the stop", d)
	}
	b.StopMirror(ClusterB)
	from := b.Events[Find(t, b.Events, 0, KindOn(event.WritableChanged, B0))].At
	b.Later(5*id.Second, func() { b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3)) })
	if d, want := Fold(b).LossReport(T0).BothWritable, b.Events[len(b.Events)-1].At-from; d != want {
		t.Errorf("both sides writable for %v, want %v", d, want)
	}
	b.Later(9*id.Second, func() { b.Intent(ClusterA, record.WantMirroring) })
	until := b.Events[Find(t, b.Events, 0, func(e *event.Event) bool {
		return e.Kind == event.IntentSeen && e.Node == A0 && typed.AsIntentSeen(e).Desired == record.WantMirroring
	})].At
	r := Fold(b).LossReport(T0)
	if r.BothWritable != until-from {
		t.Errorf("both sides writable for %v, want %v", r.BothWritable, until-from)
	}
	if want := "  both clusters were writable for " + spell.Age(until-from) +
		"\n"; !strings.Contains(string(r.AppendText(nil, TwoClusters.Names)), want) {
		t.Errorf("no line %q in\n%s", want, r.AppendText(nil, TwoClusters.Names))
	}
}

func TestLoopsAreReported(t *testing.T) {
	// Case F7 with reverse-check=unchecked: A is made a mirror of B while B mirrors A, is cut to nothing, and copies its own.
	loop := func(*testing.T) []event.Event {
		b := Mirrored()
		b.Start(ClusterA, false, 0, event.AlignedToLME)
		b.CatchUp(ClusterA)
		return b.Events
	}
	d := Defect{"both mirrors run", property.NoLoop,
		[]string{"A/t-0 on a0 appended offset 0 (leader epoch 0, key=7 value=1) from its source B, but the batch has come back through a " +
			"mirror loop: A→B→A"}, loop}
	t.Run(d.Name, Detects(d))
	for _, c := range []struct {
		name  string
		want  property.Status
		build func(b *Builder)
	}{
		{"a failback copies what is A's own", property.Holds, func(b *Builder) {
			b.StopMirror(ClusterB)
			b.Start(ClusterA, false, 0, event.AlignedToLME)
			b.CatchUp(ClusterA)
		}},
		{"the opposite mirror's PREPARING is merely stored", property.Holds, func(b *Builder) {
			b.StopMirror(ClusterB)
			b.StoreOnly(ClusterB, record.Preparing)
			b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
			b.Start(ClusterA, true, 3, event.AlignedToLME)
			b.CatchUp(ClusterA)
		}},
		{"no mirror leads back", property.NotExercised, func(b *Builder) { b.MirrorOne() }},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := Mirrored()
			c.build(b)
			if v := VerdictOf(t, Judge(t, b.Events), property.NoLoop.String()); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
	// B's own record goes to A while the opposite mirror begins: it did not come from A.
	b := &Builder{}
	b.Boot()
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.Start(ClusterB, false, 1, event.AlignedToLME)
	b.Start(ClusterA, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterA)
	if v := VerdictOf(t, Judge(t, b.Events), property.NoLoop.String()); v.Status != property.Holds {
		t.Errorf("a record of B's own: %v %v", v.Status, v.Violations)
	}
}
