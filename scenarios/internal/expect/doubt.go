package expect

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Doubt is the basis on which a loss expectation has failed before the end of a run. A drill looks like a failover until it ends, so a
// later step can show that production was elsewhere.
type Doubt struct {
	// lossy has, for each partition with a loss, the failovers that decided where its production was.
	lossy [][]failover
}

// failover is an index into the failovers of a partition's loss report.
type failover struct {
	partition id.Partition
	index     int
}

// Doubt returns the present basis of e, which is no-loss or a bound.
func (k Counter) Doubt(e format.Expectation) (d Doubt) {
	var all []failover
	standing := map[id.Partition][]failover{}
	for _, pt := range k.Run.Ledger().Parts {
		for i, f := range pt.Loss.Failovers {
			if !f.Undone {
				all = append(all, failover{pt.ID, i})
				standing[pt.ID] = append(standing[pt.ID], failover{pt.ID, i})
			}
		}
	}
	for _, report := range k.Reports(format.NoLoss{TP: subjectOf(e)}) {
		switch own := standing[report.Partition]; {
		case report.Lossless() && len(report.Missing) == 0:
		case len(own) > 0:
			d.lossy = append(d.lossy, own)
		default: // its clients move with those of other partitions
			d.lossy = append(d.lossy, all)
		}
	}
	return d
}

// subjectOf returns the topic or partition that e is about. The zero value stands for all.
func subjectOf(e format.Expectation) format.TP {
	switch e := e.(type) {
	case format.ReportIs:
		return e.TP
	case format.GroupReadIs:
		return e.TP
	}
	noLoss, _ := AsNoLoss(e)
	return noLoss.TP
}

// Refutes reports whether some loss of d was judged by a failover that has turned out to be a drill. The expectation must then be judged
// again. A loss that has nothing to do with the drill fails it again, because it is still in the loss report.
func (k Counter) Refutes(d Doubt) bool {
	undone := func(f failover) bool { return k.Run.Ledger().Seek(f.partition).Loss.Failovers[f.index].Undone }
	return slices.ContainsFunc(d.lossy, func(basis []failover) bool { return slices.ContainsFunc(basis, undone) })
}
