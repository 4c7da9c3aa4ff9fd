package loss

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
)

// lossesOf describes the losses of one partition.
func (k Counter) lossesOf(report *checkers.LossReport) []string {
	l := k.Run.Ledger()
	pt := l.Seek(report.Partition)
	var lost lostRecords
	k.eachLoss(report, lost.add)
	losses := k.describeLost(report.Partition, lost)
	for _, t := range report.Turned {
		if slices.ContainsFunc(report.Owed, func(x ledger.AccountEntry) bool { return t.First <= x.Offset && x.Offset < t.Abort }) {
			losses = append(losses, fmt.Sprintf("a transaction of %s (from offset %d) committed, but aborted by the failover to %s",
				l.Where(pt, t.Source), t.First, k.Run.Layout().Names.Cluster(t.Destination)))
		}
	}
	var skipped lostRecords
	for _, x := range report.Missed {
		how := "skipped by " + x.Reader(l.Topology.Names)
		if x.ByReset && !x.NoGroup {
			how += " for lack of a usable committed offset"
		}
		skipped.add(x.LostRecord, how)
	}
	for _, g := range skipped {
		losses = append(losses, fmt.Sprintf("%s of %s %s (%s)", checkers.Several(len(g.offsets), "record", "records"),
			l.Where(pt, g.cluster), g.how, narrate.Offsets(g.offsets)))
	}
	if len(losses) > 0 && len(report.Candidates) > 0 {
		losses = slices.Insert(losses, 0, k.undecided(report))
	}
	return losses
}

func (k Counter) describeLost(p id.Partition, lost lostRecords) (losses []string) {
	l := k.Run.Ledger()
	for _, g := range lost {
		losses = append(losses, fmt.Sprintf("%s of %s (%s) %s", checkers.Several(len(g.offsets), "record", "records"),
			l.Where(l.Seek(p), g.cluster), narrate.Offsets(g.offsets), g.how))
	}
	return losses
}

// undecided says that several clusters may be in production, and how to choose one.
func (k Counter) undecided(report *checkers.LossReport) string {
	var names []string
	for _, c := range report.Candidates {
		names = append(names, k.Run.Layout().Names.Cluster(c))
	}
	topic := k.Run.Layout().TopicName(report.Partition.Topic)
	return fmt.Sprintf("cannot tell whether %s is in production on %s, so each must have every record (add `production %s on CLUSTER`)",
		topic, strings.Join(names, " or "), topic)
}

// missingFrom names the cluster that lacks x, unless that is the active one.
func (k Counter) missingFrom(report *checkers.LossReport, x ledger.AccountEntry) string {
	if x.On == report.Authority || x.On == x.Cluster || x.Fate.Provisional() {
		return ""
	}
	return ", and missing from " + k.Run.Layout().Names.Cluster(x.On)
}

// lostRecords groups the lost records of a partition by cluster and cause.
type lostRecords []lostGroup

type lostGroup struct {
	cluster id.Cluster
	how     string
	offsets []int64 // one for each record; two epochs can have a record at one offset
	records map[recordID]bool
}

func (l *lostRecords) add(x checkers.LostRecord, how string) {
	i := slices.IndexFunc(*l, func(g lostGroup) bool { return g.cluster == x.Cluster && g.how == how })
	if i < 0 {
		i, *l = len(*l), append(*l, lostGroup{cluster: x.Cluster, how: how, records: map[recordID]bool{}})
	}
	if g, record := &(*l)[i], idOf(id.Partition{}, x); !g.records[record] {
		g.records[record], g.offsets = true, append(g.offsets, x.Offset)
	}
}

// OffsetRange formats "offset 3" or "offsets 3-5".
func OffsetRange(first, last int64) string {
	if first == last {
		return fmt.Sprint("offset ", first)
	}
	return fmt.Sprintf("offsets %d-%d", first, last)
}
