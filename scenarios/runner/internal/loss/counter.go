package loss

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
)

// Counter counts the losses of a run as they are now.
type Counter struct {
	Run   env.Run
	Final bool // every step has finished, so a record that is not readable now counts as lost
}

// Reports returns the loss report of each partition that e is about.
func (k Counter) Reports(e format.NoLoss) (reports []checkers.LossReport) {
	l := k.Run.Ledger()
	for _, p := range l.Partitions() {
		if !l.Topics[l.Seek(p).Topic].Internal && k.covers(e, p) {
			reports = append(reports, l.LossReport(p))
		}
	}
	return reports
}

// covers reports whether e is about p. A name covers every topic that has had it.
func (k Counter) covers(e format.NoLoss, p id.Partition) bool {
	if e.TP == (format.TP{}) {
		return true
	}
	return k.Run.Layout().Scenario.Covers(e.TP, k.Run.Layout().TopicName(p.Topic), int(p.Index))
}

// Losses describes what the partitions of e have lost so far beyond its allowances, by their loss reports. If those list nothing, it
// describes the violations that the checkers rate as lost data: a record can be lost to one leader and come back with the next.
func (k Counter) Losses(e format.NoLossExcept, verdicts func() []checkers.Verdict) []string {
	reports, losses := k.unallowed(k.Reports(e.NoLoss), e.Allowances)
	for _, report := range reports {
		for _, loss := range k.lossesOf(&report) {
			if !slices.Contains(losses, loss) {
				losses = append(losses, loss)
			}
		}
	}
	if len(losses) > 0 {
		return losses
	}
	for _, verdict := range verdicts() {
		i := slices.IndexFunc(verdict.Violations, func(x checkers.Violation) bool {
			return x.Harm == property.DataLost && (x.Site.Partition.Topic == 0 || k.covers(e.NoLoss, x.Site.Partition))
		})
		if i >= 0 && verdict.Status == checkers.Violated {
			losses = append(losses, verdict.Property+" is violated: "+verdict.Violations[i].Sentence)
		}
	}
	return losses
}

// eachLoss visits the records of one partition that break the promise. A record that may still become readable counts only when the
// run ends.
func (k Counter) eachLoss(report *checkers.LossReport, visit func(x checkers.LostRecord, how string)) {
	for _, x := range report.Owed {
		if k.Final || !x.Fate.Provisional() {
			visit(x.LostRecord, x.Why+k.missingFrom(report, x))
		}
	}
	for _, x := range report.Undeleted {
		visit(x, "kept, because the key's tombstone expired before it was copied")
	}
	for _, x := range report.Uncommitted {
		visit(x, "no longer committed, because the COMMIT marker expired before it was copied")
	}
}

// LeftBehind names the topics of e whose acknowledged records are on a cluster that only other topics have failed over from, and of
// which no record was ever mirrored.
func (k Counter) LeftBehind(e format.NoLoss) (topics []string) {
	l := k.Run.Ledger()
	abandoned, mirrored := map[id.Cluster]bool{}, map[id.Topic]bool{}
	for _, pt := range l.Parts {
		for _, f := range pt.Loss.Failovers {
			abandoned[f.Source] = true
		}
		mirrored[pt.ID.Topic] = mirrored[pt.ID.Topic] || len(pt.Loss.Failovers) > 0 || hasCopy(l, pt)
	}
	for _, report := range k.Reports(e) {
		p := report.Partition
		for _, x := range l.Account(p) {
			if log := l.StandingLog(l.Seek(p), x.On); abandoned[x.On] && !mirrored[p.Topic] && log != nil && x.Offset >= log.Start {
				topics = append(topics, k.Run.Layout().Names.Cluster(x.On)+"/"+k.Run.Layout().Names.Topic(p.Topic))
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
