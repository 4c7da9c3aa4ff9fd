package generate

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// seekConsumers has some consumers without a group start at an offset of their own. Most first start on an empty log, so some do it
// again later in the run.
func (p *varyPass) seekConsumers() {
	for _, step := range slices.Clone(p.s.Steps) {
		a, ok := step.Do.(*format.Consume)
		if !ok || p.s.IsGroup(a.Client) || a.From.Partition == format.AllPartitions {
			continue
		}
		if p.oneIn(8) {
			p.seek(a)
		}
		if again := *a; p.oneIn(4) {
			p.seek(&again)
			p.insert(&again)
		}
	}
}

// seek chooses an offset that a generated partition often has, or a bound of the range.
func (p *varyPass) seek(a *format.Consume) {
	a.Seeks, a.Offset = true, oneOf(p, 0, int64(p.draw(8)), int64(p.draw(40)), 1<<53)
}
