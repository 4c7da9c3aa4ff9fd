package loss_test

import (
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// compactedForUncommitted commits a record on A. The follower a1 then compacts it in favour of a newer value that only it has.
func compactedForUncommitted() *Builder {
	b := Booted()
	b.Plain(P1)
	b.Plain(P2)
	b.Append(A1, b.Data(P1, 1, -1, -1).At(2, 0), event.FromLeader)
	b.On(A1, typed.Compacted{BaseOffset: 0, End: 1, ByKey: true})
	return b
}

func TestElectableReplicaWithAGap(t *testing.T) {
	register := func(isr, eligible id.Set) func(*Builder) {
		return func(b *Builder) {
			b.On(ALog, typed.PartitionChanged{Leader: A0, ISR: isr, Eligible: eligible, Replicas: id.SetOf(A0, A1), Cause: event.IsrChange})
		}
	}
	leaves, joins, becomesEligible := register(id.SetOf(A0), 0), register(id.SetOf(A0, A1), 0), register(id.SetOf(A0), id.SetOf(A1))
	truncates := func(b *Builder) { b.Truncate(A1, 2, event.Diverged) }
	refills := func(b *Builder) { b.On(A1, typed.Refilled{Batch: b.Logs[A0][0]}) }
	for _, c := range []struct {
		name  string
		steps []func(*Builder)
		want  string // how the violation begins, or "" if there is none
	}{
		{"it still has the newer value", []func(*Builder){joins}, ""},
		{"it truncates in the ISR", []func(*Builder){truncates}, "ISR member A/t-0 on a1 lacks offset 0"},
		{"it refills first", []func(*Builder){refills, truncates}, ""},
		{"it truncates while eligible", []func(*Builder){becomesEligible, truncates}, "eligible leader replica A/t-0 on a1 lacks offset 0"},
		{"it cannot be elected", []func(*Builder){leaves, truncates}, ""},
		{"it joins the ISR later", []func(*Builder){leaves, truncates, joins}, "ISR member A/t-0 on a1 lacks offset 0"},
		{"it refills before it joins", []func(*Builder){leaves, truncates, refills, joins}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := compactedForUncommitted()
			for _, step := range c.steps {
				step(b)
			}
			v := b.Verdict(t, TwoClusters, property.ElectableComplete)
			switch {
			case c.want == "" && v.Status != property.Holds:
				t.Errorf("%v, want it to hold: %v", v.Status, v.Violations)
			case c.want != "" && (v.Status != property.Violated || !strings.HasPrefix(v.Violations[0].Sentence, c.want)):
				t.Errorf("%v, want the violation %q: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}
