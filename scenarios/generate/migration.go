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
// its configs and ACLs change only before the first start. It has Kafka's bug in the eligible leader replicas, so it is never reassigned.
func (d *dense) keepWithinPromises() {
	unsafe := func(step format.Step) bool {
		switch a := step.Do.(type) {
		case *format.Config:
			return a.On == d.from
		case *format.AlterAcl:
			return a.On == d.from
		case *format.Reassign:
			return a.Partition.Cluster == d.from
		}
		return false
	}
	first := slices.DeleteFunc(slices.Clone(d.s.Steps[:d.setup]), func(step format.Step) bool { return !unsafe(step) })
	d.s.Steps = append(first, slices.DeleteFunc(d.s.Steps, unsafe)...)
}
