package review

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/runner/internal/loss"
	"mirrorsim/scenarios/runner/internal/situation"
)

// checkFailedPartitions warns of a partition that ends FAILED without further retries, unless a line has accepted that failure.
// No property is violated if the failure has a cause, but the copy no longer follows its source.
func (r *Review) checkFailedPartitions() {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for i := range pt.In {
			at := place{id.Cluster(i), pt.ID}
			reason, attempts := l.Failure(at.cluster, pt.ID)
			permanent := l.State(at.cluster, pt.ID) == record.Failed && attempts == record.NotRetryable
			if !permanent {
				continue
			}
			standstill := r.standstills.current(at)
			if r.acceptance.has(permanentFailure{standstill, record.NoReason}) || r.acceptance.has(permanentFailure{standstill, reason}) {
				continue
			}
			r.warnOfFinalFailure(at)
		}
	}
}

func (r *Review) warnOfFinalFailure(at place) {
	why := situation.Explain(situation.EndHealthy, r.Situations().OfPartition(at.cluster, at.partition))
	where := r.Ledger().Where(r.Ledger().Seek(at.partition), at.cluster)
	d := explained("ends FAILED", why, r.acceptAtEnd(stateLine(r.tpOf(at), record.Failed)))
	if !r.Losses().Final && !r.livenessInjected {
		d.remedy = finishTheRun
	}
	r.diagnosedHarm(PartitionFailed, 0, where, d)
}

// checkPromotedPartitions warns at a no-loss expectation if a topic has failed over, and one of its partitions takes no writes there.
// That loses no record, but the producers of that partition are blocked.
func (r *Review) checkPromotedPartitions() {
	for _, e := range r.Layout().Scenario.Expect {
		noLoss, ok := loss.AsNoLoss(e.Do)
		if !ok {
			continue
		}
		if where := r.partitionNotPromoted(r.Losses().Reports(noLoss.NoLoss)); where != "" {
			remedy := "if the partition is new, add it on the source, " + r.syncInterval().WaitInWords() +
				" or more before a `stop`; for one added later, see the finding grown-and-stopped"
			if r.hadFault() {
				remedy = "if a fault is the cause, end it; " + remedy
			}
			r.overlooks(&e, "does not notice that "+where+" takes no writes, although production ends there", remedy)
		}
	}
}

// partitionNotPromoted names the first partition that takes no writes on the cluster that another one of its topic has failed over to.
// It returns "" if there is none.
func (r *Review) partitionNotPromoted(reports []ledger.LossReport) string {
	l := r.Ledger()
	for _, report := range reports {
		c, promoted := report.Authority, l.Seek(report.Partition)
		if len(report.Failovers) == 0 || c == ledger.NoCluster || !l.PartWritable(promoted, c) {
			continue
		}
		for p := (id.Partition{Topic: report.Partition.Topic}); l.Seek(p) != nil; p.Index++ {
			if pt := l.Seek(p); !l.PartWritable(pt, c) {
				return l.Where(pt, c)
			}
		}
	}
	return ""
}
