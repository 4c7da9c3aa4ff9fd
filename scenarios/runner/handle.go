package runner

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
	"mirrorsim/sim"
)

// handle is a run as the packages in internal see it. Its methods are no part of the API of Execution.
type handle struct{ r *Execution }

func (h handle) Layout() *env.Layout { return h.r.layout }

func (h handle) Sim() *sim.World { return h.r.World }

func (h handle) Ledger() *ledger.Ledger { return h.r.Ledger() }

func (h handle) Partition(tp format.TP) (id.Cluster, id.Partition) { return h.r.partition(tp) }

func (h handle) SyncsGroup(c id.Cluster, m id.Mirror, group id.Node) bool {
	return h.r.watch().filters.Syncs(h.r.layout, c, m, group)
}
