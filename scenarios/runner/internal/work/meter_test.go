package work

import (
	"testing"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

var small = Size{Units: 10, Active: 60 * id.Minute}

// lasts reports whether a meter allows inputs at a steady rate for so long. It is renewed at each multiple of renewal.
func lasts(m *Meter, perSecond int, length, renewal id.Duration) bool {
	for now := id.Duration(0); now < length; now += id.Second {
		if now%renewal == 0 {
			m.Renew()
		}
		for range perSecond {
			if !m.Charge(now, 0, node.Input{}) {
				return false
			}
		}
	}
	return true
}

func TestLimits(t *testing.T) {
	const hour = 60 * id.Minute
	for name, c := range map[string]struct {
		size            Size
		perSecond       int
		length, renewal id.Duration
		want            bool
	}{
		"polls between steps":            {small, 20, 24 * hour, hour, true},
		"polls that never become idle":   {small, 20, 24 * hour, 24 * hour, false},
		"a busy loop between many steps": {small, 2000, hour, 10 * id.Second, false},
		"that rate with more replicas":   {Size{Units: 1000, Active: hour}, 2000, 10 * id.Minute, hour, true},
		"that rate with more records":    {Size{Units: 10, Copies: 100_000}, 2000, 10 * id.Minute, hour, true},
		"a loop that has to last":        {Size{Units: 10, Loop: 5 * id.Minute}, 2000, 5 * id.Minute, hour, true},
	} {
		var m Meter
		if m.Resize(c.size); lasts(&m, c.perSecond, c.length, c.renewal) != c.want {
			t.Errorf("%s: want lasts = %v", name, c.want)
		}
	}
}

func TestForksCountTowardsTheStretch(t *testing.T) {
	var m Meter
	m.Resize(small)
	m.ChargeFork(small.stretch())
	for range sampleSize - 1 {
		m.Charge(0, 0, node.Input{})
	}
	if m.Charge(0, 0, node.Input{}) {
		t.Error("the run goes on after its forks have used up its work")
	}
}
