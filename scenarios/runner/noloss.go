package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// judgeLossesAtEnd checks each no-loss expectation and each bound again, because a loss can happen or become known after its line.
func (r *Execution) judgeLossesAtEnd() {
	if !r.At.complete {
		return
	}
	for i := range r.Scenario.Expect {
		e := &r.Scenario.Expect[i]
		failed := func(f Failure) bool { return f.Line == e.Line && f.Text == e.String() }
		if _, noLoss := e.Do.(format.NoLoss); (noLoss || isBound(e.Do)) && !slices.ContainsFunc(r.Result.Failures, failed) {
			r.judge([]*format.Expect{e})
		}
	}
}

// reviewNoLoss warns of a no-loss expectation that had no record to protect, or that leaves out records which a user would miss.
// The second applies to a bound on lost records too.
func (r *Execution) reviewNoLoss() {
	for _, e := range r.Scenario.Expect {
		x, noLoss := e.Do.(format.NoLoss)
		if bound, ok := e.Do.(format.ReportIs); ok && boundsLostRecords(bound) {
			x.TP = bound.TP
		} else if !noLoss {
			continue
		}
		if noLoss && !slices.ContainsFunc(r.reportsOf(x), func(report checkers.LossReport) bool { return report.Promised > 0 }) {
			r.review.warn(CannotFail, e.Line, e.String(), "checks nothing: no record was acknowledged",
				"add `produce`, and commit a transaction")
		}
		if topics := r.leftBehind(x); len(topics) > 0 {
			r.review.warn(CannotFail, e.Line, e.String(),
				"does not count the records of "+strings.Join(topics, ", ")+", which were never mirrored although another topic failed over",
				"mirror every topic, or name the topics that must survive in the expectation")
		}
	}
}

// leftBehind names the topics of e whose acknowledged records are on a cluster that only other topics have failed over from, and of
// which no record was ever mirrored.
func (r *Execution) leftBehind(e format.NoLoss) (topics []string) {
	l := r.Ledger()
	abandoned, mirrored := map[id.Cluster]bool{}, map[id.Topic]bool{}
	for _, pt := range l.Parts {
		for _, f := range pt.Loss.Failovers {
			abandoned[f.Source] = true
		}
		mirrored[pt.ID.Topic] = mirrored[pt.ID.Topic] || len(pt.Loss.Failovers) > 0 || hasCopy(l, pt)
	}
	for _, report := range r.reportsOf(e) {
		p := report.Partition
		for _, x := range l.Account(p) {
			if log := l.StandingLog(l.Seek(p), x.On); abandoned[x.On] && !mirrored[p.Topic] && log != nil && x.Offset >= log.Start {
				topics = append(topics, r.Names.Cluster(x.On)+"/"+r.Names.Topic(p.Topic))
			}
		}
	}
	slices.Sort(topics)
	return slices.Compact(topics)
}

// hasCopy reports whether a mirror of the partition has a log that is not empty.
func hasCopy(l *ledger.Ledger, pt *ledger.Part) bool {
	for c, cp := range pt.In {
		if log := l.StandingLog(pt, id.Cluster(c)); cp.Mirrored && log != nil && log.End > 0 {
			return true
		}
	}
	return false
}

// reportsOf returns the loss report of each partition that e is about.
func (r *Execution) reportsOf(e format.NoLoss) (reports []checkers.LossReport) {
	l := r.Ledger()
	for _, p := range l.Partitions() {
		if !l.Topics[l.Seek(p).Topic].Internal && r.covers(e, p) {
			reports = append(reports, l.LossReport(p))
		}
	}
	return reports
}

// covers reports whether e is about p. A name covers every topic that has had it.
func (r *Execution) covers(e format.NoLoss, p id.Partition) bool {
	if e.TP == (format.TP{}) {
		return true
	}
	return r.layout.TopicName(p.Topic) == e.TP.Topic && (e.TP.Partition == format.AllPartitions || e.TP.Partition == int(p.Index))
}

// Losses describes what the partitions of e have lost so far, by their loss reports. If those list nothing, it describes the violations
// that the checkers rate as lost data: a record can be lost to one leader and come back with the next.
func (v view) Losses(e format.NoLoss) (losses []string) {
	for _, report := range v.reportsOf(e) {
		for _, loss := range v.lossesOf(&report) {
			if !slices.Contains(losses, loss) {
				losses = append(losses, loss)
			}
		}
	}
	if len(losses) > 0 {
		return losses
	}
	for _, verdict := range v.Suite().Verdicts() {
		i := slices.IndexFunc(verdict.Violations, func(x checkers.Violation) bool {
			return x.Harm == property.DataLost && (x.Site.Partition.Topic == 0 || v.covers(e, x.Site.Partition))
		})
		if i >= 0 && verdict.Status == checkers.Violated {
			losses = append(losses, verdict.Property+" is violated: "+verdict.Violations[i].Sentence)
		}
	}
	return losses
}

// eachLoss visits the records of one partition that break the promise. A record that may still become readable counts only when the
// run ends.
func (v view) eachLoss(report *checkers.LossReport, visit func(x checkers.LostRecord, how string)) {
	for _, x := range report.Owed {
		if v.At.complete || !x.Fate.Provisional() {
			visit(x.LostRecord, x.Why+v.missingFrom(report, x))
		}
	}
	for _, x := range report.Undeleted {
		visit(x, "kept, because the key's tombstone expired before it was mirrored")
	}
	for _, x := range report.Uncommitted {
		visit(x, "no longer committed, because the COMMIT marker expired before it was copied")
	}
}

func (v view) describeLost(p id.Partition, lost lostRecords) (losses []string) {
	l := v.Ledger()
	for _, g := range lost {
		losses = append(losses, fmt.Sprintf("%s of %s (%s) %s", checkers.Several(len(g.offsets), "record", "records"),
			l.Where(l.Seek(p), g.cluster), offsetRanges(g.offsets), g.how))
	}
	return losses
}

// lossesOf describes the losses of one partition.
func (v view) lossesOf(report *checkers.LossReport) []string {
	l := v.Ledger()
	pt := l.Seek(report.Partition)
	var lost lostRecords
	v.eachLoss(report, lost.add)
	losses := v.describeLost(report.Partition, lost)
	for _, t := range report.Turned {
		if slices.ContainsFunc(report.Owed, func(x ledger.AccountEntry) bool { return t.First <= x.Offset && x.Offset < t.Abort }) {
			losses = append(losses, fmt.Sprintf("a transaction of %s (from offset %d) committed, but aborted by the failover to %s",
				l.Where(pt, t.Source), t.First, v.Names.Cluster(t.Destination)))
		}
	}
	var skipped lostRecords
	for _, x := range report.Missed {
		how := "skipped by group " + l.Name(x.Group)
		if x.ByReset {
			how += " for lack of a usable committed offset"
		}
		skipped.add(x.LostRecord, how)
	}
	for _, g := range skipped {
		losses = append(losses, fmt.Sprintf("%s of %s %s (%s)", checkers.Several(len(g.offsets), "record", "records"),
			l.Where(pt, g.cluster), g.how, offsetRanges(g.offsets)))
	}
	if len(losses) > 0 && len(report.Candidates) > 0 {
		losses = slices.Insert(losses, 0, v.undecided(report))
	}
	return losses
}

// undecided says that several clusters may be in production, and how to choose one.
func (v view) undecided(report *checkers.LossReport) string {
	var names []string
	for _, c := range report.Candidates {
		names = append(names, v.Names.Cluster(c))
	}
	topic := v.layout.TopicName(report.Partition.Topic)
	return fmt.Sprintf("cannot tell whether %s is in production on %s, so each must have every record (add `production %s on CLUSTER`)",
		topic, strings.Join(names, " or "), topic)
}

// missingFrom names the cluster that lacks x, unless that is the active one.
func (v view) missingFrom(report *checkers.LossReport, x ledger.AccountEntry) string {
	if x.On == report.Authority || x.On == x.Cluster || x.Fate.Provisional() {
		return ""
	}
	return ", and missing from " + v.Names.Cluster(x.On)
}

// lostRecords groups the lost records of a partition by cluster and cause.
type lostRecords []lostGroup

type lostGroup struct {
	cluster id.Cluster
	how     string
	offsets []int64
}

func (l *lostRecords) add(x checkers.LostRecord, how string) {
	i := slices.IndexFunc(*l, func(g lostGroup) bool { return g.cluster == x.Cluster && g.how == how })
	if i < 0 {
		i, *l = len(*l), append(*l, lostGroup{cluster: x.Cluster, how: how})
	}
	if g := &(*l)[i]; !slices.Contains(g.offsets, x.Offset) {
		g.offsets = append(g.offsets, x.Offset)
	}
}

// offsetRanges formats offsets as "offsets 3-5, 9". It leaves out all but the first few ranges.
func offsetRanges(offsets []int64) string {
	const shown = 4
	offsets = slices.Compact(slices.Sorted(slices.Values(offsets)))
	if len(offsets) == 1 {
		return offsetRange(offsets[0], offsets[0])
	}
	var ranges []string
	for len(offsets) > 0 && len(ranges) < shown {
		n := 1
		for n < len(offsets) && offsets[n] == offsets[n-1]+1 {
			n++
		}
		text := fmt.Sprint(offsets[0])
		if n > 1 {
			text += fmt.Sprint("-", offsets[n-1])
		}
		ranges, offsets = append(ranges, text), offsets[n:]
	}
	if len(offsets) > 0 {
		ranges = append(ranges, "...")
	}
	return "offsets " + strings.Join(ranges, ", ")
}
