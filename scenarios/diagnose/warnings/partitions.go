package warnings

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/obstacles"
)

// checkFailedPartitions warns of a partition that ends FAILED without further retries, unless a line has accepted that failure.
// No property is violated if the failure has a cause, but the copy no longer follows its source. A runbook is not told of it again if it is
// the outage of a warned topic.
func (r *Review) checkFailedPartitions(warned []string) {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for i := range pt.In {
			at := place{id.Cluster(i), pt.ID}
			isTold := r.isRunbook() && at.cluster == pt.Loss.Authority && slices.Contains(warned, r.tpOf(at).Topic)
			if !r.hasFailedForGood(at) || isTold {
				continue
			}
			reason, _ := l.Failure(at.cluster, pt.ID)
			standstill := r.standstills.current(at)
			if r.acceptance.has(permanentFailure{standstill, record.NoReason}) || r.acceptance.has(permanentFailure{standstill, reason}) {
				continue
			}
			r.warnOfFinalFailure(at)
		}
	}
}

// hasFailedForGood reports whether a partition is FAILED with an error that is not retried.
func (r *Review) hasFailedForGood(at place) bool {
	_, attempts := r.Ledger().Failure(at.cluster, at.partition)
	return r.Ledger().State(at.cluster, at.partition) == record.Failed && attempts == record.NotRetryable
}

func (r *Review) warnOfFinalFailure(at place) {
	why := obstacles.Explain(obstacles.EndHealthy, r.Situations().OfPartition(at.cluster, at.partition))
	where := r.Ledger().Where(r.Ledger().Seek(at.partition), at.cluster)
	d := r.acceptedAtEnd(explained("ends FAILED", why), stateLine(r.tpOf(at), record.Failed))
	if !r.Losses().Final && !r.livenessInjected {
		d.remedy = finishTheRun
	}
	r.diagnosedHarm(PartitionFailed, 0, where, d)
}

// checkPromotedPartitions warns if a topic has failed over, and one of its partitions takes no writes there. That loses no record, but the
// producers of that partition are blocked. The warned topics have a warning about their outage already.
func (r *Review) checkPromotedPartitions(warned []string) {
	for _, report := range r.watchedReports() {
		at, found := r.partitionNotPromoted(&report)
		tp := r.tpOf(at)
		if !found || slices.Contains(warned, tp.Topic) || r.acceptance.has(finalOutage{tp.Topic, at.cluster}) {
			continue
		}
		remedy := "if the partition is new, add it on the source, " + r.syncInterval().WaitInWords() +
			" or more before a `stop`; for one added later, see the finding grown-and-stopped"
		if r.hadFault() {
			remedy = "if a fault is the cause, end it; " + remedy
		}
		r.harm(EndsUnwritable, 0, tp.String(), "takes no writes, although production ends there", remedy)
	}
}

// partitionNotPromoted returns the first partition of the report's topic that takes no writes on the cluster which the report's own
// partition has failed over to.
func (r *Review) partitionNotPromoted(report *ledger.LossReport) (_ place, found bool) {
	l, c := r.Ledger(), report.Authority
	if len(report.Failovers) == 0 || c == ledger.NoCluster || !l.PartWritable(l.Seek(report.Partition), c) {
		return place{partition: report.Partition}, false
	}
	for p := (id.Partition{Topic: report.Partition.Topic}); l.Seek(p) != nil; p.Index++ {
		if !l.PartWritable(l.Seek(p), c) {
			return place{c, p}, true
		}
	}
	return place{partition: report.Partition}, false
}
