package sim

import (
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Corrupt has one bit of a batch turn round on the disk of n (disk.Corrupt), whether n is up or down.
func (w *World) Corrupt(n id.Node, p id.Partition, offset int64) {
	if base, ok := w.own(n).disk.Corrupt(p, offset); ok {
		w.report(n, typed.Corrupted{Partition: p, BaseOffset: base, Corrupt: true}.Pack())
	}
}

// Mend takes back what Corrupt did (disk.Mend).
func (w *World) Mend(n id.Node, p id.Partition, offset int64) {
	if base, ok := w.own(n).disk.Mend(p, offset); ok {
		w.report(n, typed.Corrupted{Partition: p, BaseOffset: base, Corrupt: false}.Pack())
	}
}
