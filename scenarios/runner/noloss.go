package runner

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/writes"
)

// judgeLossesAtEnd checks each no-loss expectation again, because a loss can happen or become known after its line.
func (r *Execution) judgeLossesAtEnd() {
	if !r.At.complete {
		return
	}
	for i := range r.Scenario.Expect {
		e := &r.Scenario.Expect[i]
		failed := func(f Failure) bool { return f.Line == e.Line && f.Text == e.String() }
		if _, ok := e.Do.(format.NoLoss); ok && !slices.ContainsFunc(r.Result.Failures, failed) {
			r.judge([]*format.Expect{e})
		}
	}
}

// reviewNoLoss warns of a no-loss expectation that had no record to protect, or that cannot see a topic left behind.
func (r *Execution) reviewNoLoss() {
	for _, e := range r.Scenario.Expect {
		x, ok := e.Do.(format.NoLoss)
		if !ok {
			continue
		}
		if !slices.ContainsFunc(r.watch().writes.Promised(), func(w *writes.Write) bool { return r.covers(x, w.Partition) }) {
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
	for _, x := range r.watch().writes.Stranded(r.Ledger()) {
		if r.covers(e, x.Partition) {
			topics = append(topics, r.Names.Cluster(x.Cluster)+"/"+r.bareName(x.Partition.Topic))
		}
	}
	slices.Sort(topics)
	return slices.Compact(topics)
}

// covers reports whether e is about p. A name covers every topic that has had it.
func (r *Execution) covers(e format.NoLoss, p id.Partition) bool {
	if e.TP == (format.TP{}) {
		return true
	}
	return r.bareName(p.Topic) == e.TP.Topic && (e.TP.Partition == format.AllPartitions || e.TP.Partition == int(p.Index))
}

// Losses describes what the partitions of e have lost so far. It has three sources, so that none has to be complete: the loss report,
// the acknowledged records, and the violations that the checkers rate as lost data.
func (v view) Losses(e format.NoLoss) (losses []string) {
	l := v.Ledger()
	promised := map[id.Partition][]*writes.Write{}
	for _, x := range v.watch().writes.Promised() {
		promised[x.Partition] = append(promised[x.Partition], x)
	}
	for _, p := range l.Partitions() {
		if pt := l.Seek(p); !l.Topics[pt.Topic].Internal && v.covers(e, p) {
			losses = append(losses, v.lossesOf(pt, promised[p])...)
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

// lossesOf describes the losses of one partition. It names each record once.
func (v view) lossesOf(pt *ledger.Part, promised []*writes.Write) (losses []string) {
	l := v.Ledger()
	report := l.LossReport(pt.ID)
	lost := lostRecords{named: map[writes.ID]bool{}}
	for _, category := range lossCategories(&report) {
		for _, x := range category.records {
			content := record.Record{Key: x.Key, Value: x.Value}
			lost.add(writes.ID{Partition: pt.ID, Offset: x.Offset, Record: content}, x.Cluster, category.how)
		}
	}
	for _, x := range writes.Lost(l, v.World, pt, &report, promised, v.At.complete) {
		lost.add(x.ID, x.Cluster, "acknowledged, but "+x.Why)
	}
	for _, g := range lost.groups {
		losses = append(losses, fmt.Sprintf("%s of %s (%s) %s", checkers.Several(len(g.offsets), "record", "records"),
			l.Where(pt, g.cluster), offsetRanges(g.offsets), g.how))
	}
	for _, t := range report.Turned {
		losses = append(losses, fmt.Sprintf("a transaction of %s (from offset %d) committed, but aborted by the failover to %s",
			l.Where(pt, t.Source), t.First, v.Names.Cluster(t.Destination)))
	}
	for _, g := range report.Groups {
		if g.PassedOver > 0 {
			losses = append(losses, fmt.Sprintf("%s of %s skipped by group %s", checkers.Several(g.PassedOver, "record", "records"),
				l.Where(pt, g.Cluster), l.Name(g.Group)))
		}
	}
	return losses
}

type lossCategory struct {
	how     string
	records []checkers.LostRecord
}

// lossCategories returns the record lists of a report that mean lost data. The others list records that are still there, or back again.
func lossCategories(r *checkers.LossReport) []lossCategory {
	var onOldSource, onPromoted []checkers.LostRecord
	for _, x := range r.After {
		if lastPromoted(r.Failovers, x.Cluster) {
			onPromoted = append(onPromoted, x)
		} else {
			onOldSource = append(onOldSource, x)
		}
	}
	return []lossCategory{
		{"lost at failover", r.Lost},
		{"written to the old source after the failover, and only there", onOldSource},
		{"written to a promoted cluster that is a mirror again or no longer active, and only there", onPromoted},
		{"truncated by the failover", r.CutByStop},
		{"discarded at failback", r.Discarded},
		{"trimmed: truncated below the new source's log start offset", r.Trimmed},
		{"removed by an unclean election or the loss of every replica", r.Faulted},
		{"gone, with no failover to explain it", r.Unexplained},
		{"truncated because the source had lost them", r.Followed},
		{"kept, because the key's tombstone expired before it was mirrored", r.Undeleted},
		{"no longer committed, because the COMMIT marker expired before it was copied", r.Uncommitted},
	}
}

// lastPromoted reports whether c was the destination of the last failover in which it took part.
func lastPromoted(failovers []ledger.Failover, c id.Cluster) bool {
	for _, f := range slices.Backward(failovers) {
		if f.Source == c || f.Destination == c {
			return f.Destination == c
		}
	}
	return false
}

// lostRecords groups the lost records of a partition by cluster and cause.
type lostRecords struct {
	groups []lostGroup
	named  map[writes.ID]bool
}

type lostGroup struct {
	cluster id.Cluster
	how     string
	offsets []int64
}

func (l *lostRecords) add(x writes.ID, c id.Cluster, how string) {
	if l.named[x] {
		return
	}
	l.named[x] = true
	i := slices.IndexFunc(l.groups, func(g lostGroup) bool { return g.cluster == c && g.how == how })
	if i < 0 {
		i, l.groups = len(l.groups), append(l.groups, lostGroup{cluster: c, how: how})
	}
	l.groups[i].offsets = append(l.groups[i].offsets, x.Offset)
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
