package bound

import (
	"testing"

	"mirrorsim/model/id"
)

const hour = 60 * id.Minute

// work charges inputs at a steady rate, and returns the first reason to end the run. The first busyFor of that time is a busy loop.
func work(m *Meter, perSecond int64, length, busyFor id.Duration) Reason {
	for now := id.Second; now <= length; now += id.Second {
		if reason := m.Charge(perSecond, now, uint64(min(now, busyFor)/id.Second)); reason != None {
			return reason
		}
	}
	return None
}

func TestLimits(t *testing.T) {
	for name, c := range map[string]struct {
		class           Class
		perSecond       int64
		length, busyFor id.Duration
		want            Reason
	}{
		"a large runbook":            {Written, 100_000, 24 * hour, 0, None},
		"a busy loop":                {Written, 2000, hour, hour, BusyLoop},
		"a busy loop that has ended": {Written, 2000, 24 * hour, id.Minute, None},
		"no time passes":             {Written, maxInputs + 1, id.Second, 0, Standstill},
		"a seed of some hours":       {Generated, 100, 3 * hour, 0, None},
		"a seed that is never idle":  {Generated, 100, 24 * hour, 0, TooLong},
		"a seed with a busy loop":    {Generated, 2000, 2 * id.Minute, hour, BusyLoop},
		"a path of some hours":       {Explored, 100, 3 * hour, 0, TooLong},
	} {
		m := NewMeter(c.class)
		if got := work(&m, c.perSecond, c.length, c.busyFor); got != c.want {
			t.Errorf("%s: reason %d, want %d", name, got, c.want)
		}
	}
}

func TestOnlyAGeneratedRunPaysForItsForks(t *testing.T) {
	for class, mayForkAgain := range map[Class]bool{Written: true, Generated: false} {
		m := NewMeter(class)
		fork := m
		work(&fork, 2000, 10*id.Minute, 10*id.Minute)
		if m.ChargeFork(&fork); m.MayFork(0) != mayForkAgain {
			t.Errorf("class %d: MayFork is not %t", class, mayForkAgain)
		}
	}
}

func TestAWaitIsSlowByItsOwnWork(t *testing.T) {
	m := NewMeter(Written)
	work(&m, 300, 2*hour, 0)
	if !m.Slow(2*hour) || m.MayFork(2*hour) {
		t.Error("two hours of work are not slow, or try more forks")
	}
	skipped := m
	if skipped.Skip(90 * id.Minute); skipped.Slow(2 * hour) {
		t.Error("skipped time makes a wait slow")
	}
	if m.BeginWait(2 * hour); m.Slow(4 * hour) {
		t.Error("the work of an earlier wait makes this one slow")
	}
}
