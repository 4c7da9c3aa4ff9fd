package expect

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/lists"
)

// Counter counts the losses of a run as they are now.
type Counter struct {
	Run   layout.Reader
	Final bool // every step has finished, so a record that is not readable now counts as lost
}

// Reports returns the loss report of each partition that e is about.
func (k Counter) Reports(e format.NoLoss) (reports []ledger.LossReport) {
	l := k.Run.Ledger()
	for _, p := range l.Partitions() {
		if !l.Topic(l.Seek(p)).Internal && k.covers(e, p) {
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
func (k Counter) Losses(e format.NoLossExcept, verdicts func() []property.Verdict) []string {
	reports := k.Reports(e.NoLoss)
	allowed := k.allowancesOver(reports, e.Allowances)
	losses := allowed.exceeded()
	for _, report := range reports {
		losses = lists.AppendNew(losses, k.describe(&report, Without(k.breaches(&report), allowed.accepts))...)
	}
	if len(losses) > 0 {
		return losses
	}
	for _, verdict := range verdicts() {
		i := slices.IndexFunc(verdict.Violations, func(x property.Violation) bool {
			return x.Harm == property.DataLost && (x.Site.Partition.Topic == 0 || k.covers(e.NoLoss, x.Site.Partition))
		})
		if i >= 0 && verdict.Status == property.Violated {
			losses = append(losses, verdict.Property+" is violated: "+verdict.Violations[i].Sentence)
		}
	}
	return losses
}

// Unallowed returns the breaches of the partitions of e that none of its allowances covers.
func (k Counter) Unallowed(e format.NoLossExcept) (breaches []Breach) {
	reports := k.Reports(e.NoLoss)
	allowed := k.allowancesOver(reports, e.Allowances)
	for _, report := range reports {
		breaches = append(breaches, Without(k.breaches(&report), allowed.accepts)...)
	}
	return breaches
}

// breaches returns those of one partition. A record that may still become readable counts only when the run ends.
func (k Counter) breaches(report *ledger.LossReport) []Breach {
	return slices.DeleteFunc(Breaches(k.Run.Ledger(), report), func(b Breach) bool { return b.Provisional() && !k.Final })
}

// TopicOn is a topic on a cluster.
type TopicOn struct{ Cluster, Topic string }

// String returns CLUSTER/TOPIC.
func (x TopicOn) String() string { return x.Cluster + "/" + x.Topic }

// LeftBehind returns the topics of e that were never mirrored, on a cluster that other topics have failed over from. It leaves out an
// empty topic that a mirror has, and a topic with a loss, because e counts that.
func (k Counter) LeftBehind(e format.NoLoss) (topics []TopicOn) {
	names, counted := k.Run.Layout().Names, map[TopicOn]bool{}
	for _, report := range k.Reports(e) {
		c, inMirror := k.Run.Ledger().Production.ForgottenOn(report.Partition)
		if c == ledger.NoCluster || inMirror && report.Promised == 0 {
			continue
		}
		topic := TopicOn{names.Cluster(c), names.Topic(report.Partition.Topic)}
		topics = append(topics, topic)
		counted[topic] = counted[topic] || len(report.Owed) > 0
	}
	slices.SortFunc(topics, func(a, b TopicOn) int { return cmp.Compare(a.String(), b.String()) })
	return slices.DeleteFunc(slices.Compact(topics), func(topic TopicOn) bool { return counted[topic] })
}
