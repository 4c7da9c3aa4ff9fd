package expect

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
)

// describe puts some breaches of a report into words.
func (k Counter) describe(report *ledger.LossReport, breaches []Breach) []string {
	l := k.Run.Ledger()
	losses := k.describeRecords(report, breaches)
	for _, t := range report.Turned {
		if slices.ContainsFunc(breaches, func(b Breach) bool { return !b.Skipped() && t.First <= b.Offset && b.Offset < t.Abort }) {
			losses = append(losses, fmt.Sprintf("a transaction of %s (from offset %d) committed, but aborted by the failover to %s",
				l.Where(l.Seek(report.Partition), t.Source), t.First, k.Run.Layout().Names.Cluster(t.Destination)))
		}
	}
	losses = append(losses, k.describeSkips(report.Partition, breaches)...)
	if len(losses) > 0 && len(report.Candidates) > 0 {
		losses = slices.Insert(losses, 0, k.undecided(report))
	}
	return losses
}

// describeRecords describes the breaches that are no skips.
func (k Counter) describeRecords(report *ledger.LossReport, breaches []Breach) (losses []string) {
	var lost lostRecords
	for _, b := range breaches {
		if !b.Skipped() {
			lost.add(b.LostRecord, b.Why+k.missingFrom(report, b))
		}
	}
	l := k.Run.Ledger()
	for _, g := range lost {
		losses = append(losses, fmt.Sprintf("%s of %s (%s) %s", spell.Several(len(g.offsets), "record", "records"),
			l.Where(l.Seek(report.Partition), g.cluster), narrate.Offsets(g.offsets), g.how))
	}
	return losses
}

// describeSkips describes the breaches that are skips in partition p.
func (k Counter) describeSkips(p id.Partition, breaches []Breach) (losses []string) {
	var skipped lostRecords
	for _, b := range breaches {
		if b.Skipped() {
			skipped.add(b.LostRecord, b.Why)
		}
	}
	l := k.Run.Ledger()
	for _, g := range skipped {
		losses = append(losses, fmt.Sprintf("%s of %s %s (%s)", spell.Several(len(g.offsets), "record", "records"),
			l.Where(l.Seek(p), g.cluster), g.how, narrate.Offsets(g.offsets)))
	}
	return losses
}

// undecided says that several clusters may be in production, and how to choose one.
func (k Counter) undecided(report *ledger.LossReport) string {
	var names []string
	for _, c := range report.Candidates {
		names = append(names, k.Run.Layout().Names.Cluster(c))
	}
	topic := k.Run.Layout().TopicName(report.Partition.Topic)
	return fmt.Sprintf("cannot tell whether %s is in production on %s, so each must have every record (add `production %s on CLUSTER`)",
		topic, strings.Join(names, " or "), topic)
}

// missingFrom names the cluster that lacks x, unless that is the active one.
func (k Counter) missingFrom(report *ledger.LossReport, x Breach) string {
	if x.On == report.Authority || x.On == x.Cluster || x.Provisional() {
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
	records map[Record]bool
}

func (l *lostRecords) add(x ledger.LostRecord, how string) {
	i := slices.IndexFunc(*l, func(g lostGroup) bool { return g.cluster == x.Cluster && g.how == how })
	if i < 0 {
		i, *l = len(*l), append(*l, lostGroup{cluster: x.Cluster, how: how, records: map[Record]bool{}})
	}
	if g, record := &(*l)[i], RecordOf(id.Partition{}, x); !g.records[record] {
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
