package generate

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// migrationPercent is the share of drills whose source runs Kafka without mirroring.
const migrationPercent = 10

// leaveSourceUnmodified turns the world into a migration. The source cannot be a destination, so every restart mirrors it again.
func (d *dense) leaveSourceUnmodified() {
	d.clusterNamed(d.from).Unmodified = true
	d.s.Mirrors = slices.DeleteFunc(d.s.Mirrors, func(m format.Mirror) bool { return m.To == d.from })
}

// keepWithinPromises leaves out the steps that no revision can make safe on an unmodified source. Such a source reports no versions, so
// its ACLs change only before the first start. It has Kafka's bug in the eligible leader replicas, so it is never reassigned.
// The configs of the setup move before that start too, so that alignment has some to read.
func (d *dense) keepWithinPromises() {
	unsafe := func(step format.Step) bool {
		switch a := step.Do.(type) {
		case *format.AlterAcl:
			return a.On == d.from
		case *format.Reassign:
			return a.Partition.Cluster == d.from
		}
		return false
	}
	var first, setup []format.Step
	for _, step := range d.s.Steps[:d.setup] {
		if config, ok := step.Do.(*format.Config); unsafe(step) || ok && config.On == d.from {
			first = append(first, step)
		} else {
			setup = append(setup, step)
		}
	}
	d.s.Steps = slices.Concat(first, setup, slices.DeleteFunc(d.s.Steps[d.setup:], unsafe))
}
