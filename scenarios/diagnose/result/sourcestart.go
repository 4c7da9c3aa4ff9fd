package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// overtakenCopies finds the copies that get a fetch response whose log start offset is above their high watermark. The model follows that
// offset up to the high watermark. The July 2026 prototype passes it to UnifiedLog.maybeIncrementLogStartOffset, which throws, and the
// partition fails (MirrorFetcherThread.processPartitionData).
type overtakenCopies struct {
	answered  map[replica]sourceAnswer // the latest response that was sent to a copy's leader
	overtaken []clusterTopic
}

// sourceAnswer is the part of a successful fetch response that no event has.
type sourceAnswer struct{ fetchOffset, logStart int64 }

func (o *overtakenCopies) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.FetchAnswered:
		x := typed.AsFetchAnswered(e)
		if x.Fetcher != event.MirrorFetcher || x.Code != wire.OK {
			return
		}
		if log := l.Log(e.Node, x.Partition); log != nil {
			o.answered[replica{x.To, x.Partition}] = sourceAnswer{x.FetchOffset, log.Start}
		}
	case event.MirrorFetched:
		x, topic := typed.AsMirrorFetched(e), clusterTopic{l.Cluster(e.Node), e.Partition.Topic}
		if x.Code == wire.OK && !x.Diverging && o.overtakes(l, replica{e.Node, x.Partition}, x.FetchOffset) &&
			!slices.Contains(o.overtaken, topic) {
			o.overtaken = append(o.overtaken, topic)
		}
	}
}

// overtakes reports whether the response to a leader's fetch has a log start offset above the leader's high watermark.
func (o *overtakenCopies) overtakes(l *ledger.Ledger, leader replica, fetchOffset int64) bool {
	answer, log := o.answered[leader], l.Log(leader.broker, leader.partition)
	mirroring := l.State(l.Cluster(leader.broker), leader.partition) == record.Mirroring
	return mirroring && log != nil && answer.fetchOffset == fetchOffset && answer.logStart > log.HighWatermark
}

func (o *overtakenCopies) found() bool { return len(o.overtaken) > 0 }

func (o *overtakenCopies) note(l *ledger.Ledger) string {
	return "The source's log start offset passed the high watermark of a copy: " + listOfTopics(l, o.overtaken) + ". " +
		"By the code of the July 2026 prototype, the partition then fails, until a retry finds the high watermark at that offset or above."
}
