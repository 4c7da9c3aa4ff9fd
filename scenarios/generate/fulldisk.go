package generate

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

// maybeDelayHalts keeps a broker with a full disk running, in half of the scenarios that fill one. By default it halts so soon that
// few requests would meet a failed append.
func (g *generator) maybeDelayHalts() {
	fillsDisk := slices.ContainsFunc(g.s.Steps, func(step format.Step) bool {
		fault, ok := step.Do.(*format.Fault)
		return ok && fault.Plan.Fault.Kind == faults.DiskFull
	})
	if fillsDisk && g.chance(haltOf, 50) {
		g.s.Settings = append(g.s.Settings, format.Set{Key: "full-disk-halt", Token: "5m"})
	}
}
