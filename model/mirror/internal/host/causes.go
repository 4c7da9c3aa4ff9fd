package host

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/record"
)

// reportCauses reports each cause of failure that an input shows to the machine. The checkers compare them with the reason that the
// machine stores. LookupReturned and MirrorFetched already show a missing LME and a divergence.
func (p partition) reportCauses(in *leader.Input) {
	if reason, failed := record.ParseReason(string(in.Failure)); failed && reason != record.SourceUnreachable { // see reportTimeout
		p.reportCause(reason)
	}
	if in.View.Tiered {
		p.reportCause(record.RemoteStorage)
	}
	if in.SourceNumber == p.clusterNumber() {
		p.reportCause(record.EqualNumbers)
	}
	aboveSourceEpoch := func(b kip1279.Batch) bool { return b.LeaderEpoch > p.source.leaderEpoch }
	if in.Fetched != nil && slices.ContainsFunc(in.Fetched.Batches, aboveSourceEpoch) {
		p.reportCause(record.StaleSource)
	}
}

// reportTimeout reports every timeout of a request to the source, because the machine chooses how many it tolerates.
func (p partition) reportTimeout(request leader.Kind) {
	switch request {
	case leader.LookUp, leader.FindSource, leader.Fetch, leader.Refill:
		p.reportCause(record.SourceUnreachable)
	default:
	}
}

func (p partition) reportCause(reason record.Reason) {
	p.Out.Report(typed.FailureCauseSeen{Partition: p.id, Mirror: p.mirror, Reason: reason}.Pack())
}
