package sim

import (
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

const hour = 60 * id.Minute

// withTimers returns a world whose only node has set the timers at time 0.
func withTimers(ops ...node.TimerOp) *World {
	w := wired(calm(), Network{}, (&clock{[][]node.TimerOp{ops}}).boot())
	w.Inject(0, ping(0))
	for w.NextUntil(0) {
	}
	return w
}

func TestSkipKeepsShortTimersAtTheirDistanceAndLongOnesAtTheirTime(t *testing.T) {
	w := withTimers(arm(1, id.Minute), arm(2, 5*hour))
	skipped := w.Skip(0, 48*hour, id.Minute, 0)
	if skipped != 5*hour-shortWait || w.Now() != skipped {
		t.Fatalf("skipped %v, to %v", skipped, w.Now())
	}
	for _, want := range []id.Duration{skipped + id.Minute, 5 * hour} {
		if !w.Next() || w.Now() != want {
			t.Errorf("a timer fires at %v, want %v", w.Now(), want)
		}
	}
	if w.Skip(0, hour, id.Minute, id.Minute) != 0 {
		t.Error("it skips right after a long timer")
	}
}

func TestSkipIsAMultipleOfItsUnit(t *testing.T) {
	for limit, want := range map[id.Duration]id.Duration{hour - 1: 50 * id.Minute, hour: hour, id.Minute: 0} {
		if got := withTimers().Skip(0, limit, 10*id.Minute, 0); got != want {
			t.Errorf("with a limit of %v it skips %v, want %v", limit, got, want)
		}
	}
}

func TestATimerOfHalfTheSettlingTimeIsShort(t *testing.T) {
	w := withTimers(arm(1, hour), arm(2, 2*hour), arm(3, 30*hour))
	for w.NextUntil(hour) {
	}
	if w.Skip(0, hour, id.Minute, id.Minute) != 0 {
		t.Error("it skips right after a long timer")
	}
	for w.NextUntil(2 * hour) {
	}
	if got := w.Skip(0, 48*hour, hour, 2*hour); got != 0 {
		t.Errorf("it skips %v right after a timer of more than half the settling time", got)
	}
	for w.NextUntil(4 * hour) {
	}
	if got := w.Skip(0, 48*hour, hour, 4*hour); got != 25*hour {
		t.Errorf("it skips %v, want the whole hours before the longest timer", got)
	}
}
