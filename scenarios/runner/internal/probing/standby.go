package probing

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// Standby returns nil if e holds.
func Standby(run Run, e format.Standby) error {
	readiness := func() (tests []test) {
		for _, tp := range partitionsOf(run, e.On, e.Topics) {
			c, p := run.Partition(tp)
			tests = append(tests, func() *shortfall { return checkMirroring(run, tp, c, p) })
		}
		return tests
	}
	if err := pass(run, readiness); err != nil {
		return err
	}
	copies := partitionsOf(run, e.On, e.Topics)
	originals := lists.Map(copies, func(tp format.TP) format.TP {
		_, p := run.Partition(tp)
		return run.Layout().NameOf(run.Ledger().Seek(p).Loss.Authority, p)
	})
	offsets, err := confirmed(run, func() ([]int64, error) { return deliverToStandby(run, originals, copies) })
	if err != nil {
		return err
	}
	if err := syncOffsets(run, originals, copies, offsets); err != nil {
		return err
	}
	if err := pass(run, func() []test { return takesTransactions(run, e.On) }); err != nil {
		return err
	}
	return takeOver(run, copies)
}

// deliverToStandby writes to each partition in production, and waits until its copy has committed that record.
func deliverToStandby(run Run, originals, copies []format.TP) ([]int64, error) {
	offsets, err := write(run, originals)
	if err != nil {
		return nil, err
	}
	var arrivals []test
	for i, tp := range copies {
		arrivals = append(arrivals, commits(run, tp, run.Layout().ClusterOf(originals[i].Cluster), offsets[i]))
	}
	return offsets, pass(run, func() []test { return arrivals })
}

func checkMirroring(run Run, tp format.TP, c id.Cluster, p id.Partition) *shortfall {
	mirroring := stateIs(tp, record.Mirroring)
	if x := checkExists(run, tp, c, p); x != nil {
		return x
	}
	l, names := run.Ledger(), run.Layout().Names
	lacks := func(kind string, text func() string) *shortfall {
		return &shortfall{tp: tp, kind: kind, part: mirroring, text: text}
	}
	switch production, state := l.Seek(p).Loss.Authority, l.State(c, p); {
	case production == c:
		return &shortfall{tp: tp, kind: "production", text: func() string { return tp.Topic + " is in production on " + tp.Cluster }}
	case state == record.Unknown || production == ledger.NoCluster:
		return lacks("unmirrored", func() string { return fmt.Sprintf("%v is not mirrored", tp) })
	case state != record.Mirroring:
		return lacks(state.String(), func() string { return fmt.Sprintf("%v is %s", tp, state.Name(names)) })
	case !l.Metadata.Mirrors(l.Seek(p), c, production):
		return lacks("source", func() string {
			return fmt.Sprintf("%v is not mirrored from %s, which is in production", tp, names.Cluster(production))
		})
	}
	return nil
}

// commits returns the test that tp has committed the record that production has just acknowledged at an offset.
func commits(run Run, tp format.TP, production id.Cluster, offset int64) test {
	c, p := run.Partition(tp)
	return func() *shortfall {
		l := run.Ledger()
		source, copied := l.Logs.OfLeader(l.Seek(p), production), l.Logs.OfLeader(l.Seek(p), c)
		arrived := source != nil && copied != nil && source.At(offset) != nil && copied.Mirrors(source.At(offset).Batch)
		switch {
		case !arrived:
			return &shortfall{tp: tp, kind: "behind", text: func() string {
				return fmt.Sprintf("a new record of %v does not reach %s", run.Layout().NameOf(production, p), tp.Cluster)
			}}
		case copied.HighWatermark <= offset:
			return &shortfall{tp: tp, kind: "uncommitted", text: func() string {
				return fmt.Sprintf("%v gets a new record, but does not commit it", tp)
			}}
		}
		return nil
	}
}
