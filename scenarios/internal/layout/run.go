package layout

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim"
)

// Run is a run in progress, which the caller may change. A fork is another Run.
type Run interface {
	Reader
	// Sim returns the run's world, or nil while its nodes boot.
	Sim() *sim.World
}

// World is the part of a [sim.World] that changes nothing.
type World interface {
	Now() id.Duration
	Busy() bool
	Nodes() int
	Node(id.Node) node.Node
	Disk(id.Node) *disk.Disk
	LinkState(from, to id.Node) (up bool, delay id.Duration)
	Unreachable(client id.Node, servers []id.Node) (lasted id.Duration, unreachable bool)
	Supports(voter, controller id.Node) bool
	InFlight(yield func(sim.Message) bool)
	Catches(yield func(sim.Catch) bool)
}

// Reader reads a run whose nodes have booted.
type Reader interface {
	Layout() *Layout
	World() World
	// Ledger returns the facts so far. Any event can replace it, and the caller must not change it.
	Ledger() *ledger.Ledger
	// Partition returns the partition that tp names now. A name can pass to a recreated topic.
	Partition(tp format.TP) (id.Cluster, id.Partition)
	// Begun returns the steps up to the one that is under way or waited for.
	Begun() []format.Due
}

// HasStep reports whether a matching step of type A is among those that [Reader.Begun] returns.
func HasStep[A format.Act](r Reader, match func(A) bool) bool {
	return slices.ContainsFunc(r.Begun(), func(d format.Due) bool {
		a, ok := d.Step.Do.(A)
		return ok && match(a)
	})
}

// ReportCleaning tells the outside view that records may now be removed from a partition.
func ReportCleaning(r Run, c id.Cluster, p id.Partition, how event.Cleaning, before int64) {
	r.Sim().Report(r.Layout().Admin[c], typed.LogCleaned{Partition: p, Cleaning: how, Before: before}.Pack())
}
