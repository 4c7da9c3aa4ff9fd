package ledger

import (
	"mirrorsim/checkers/internal/account"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// defaultRetentionMs is Kafka's default of retention.ms.
const defaultRetentionMs = 7 * 24 * 60 * 60 * 1000

// outlived reports whether the configs of cluster c let retention delete w by now.
func (l *Ledger) outlived(pt *Part, c id.Cluster, w *account.Write) bool {
	topic := l.Topics[pt.Topic]
	limit := int64(defaultRetentionMs)
	if config := topic.Config(c, record.RetentionMs); config.Set {
		limit = config.Number
	}
	compactOnly := record.ConfigText(record.CleanupPolicy, topic.Config(c, record.CleanupPolicy).Number) == "compact"
	return !compactOnly && limit >= 0 && int64((l.Now-w.Timestamp)/id.Millisecond) >= limit
}

// bookOverdue is called before a standby takes over production. A record that the standby has deleted counts as deleted by production
// if production's retention has passed too. Production would have deleted it, had it been running.
func (l *Ledger) bookOverdue(pt *Part, standby id.Cluster) {
	current, ok := pt.Loss.timeline.Current()
	all := pt.book.All()
	for i := 0; ok && i < len(all); i++ {
		if w := &all[i]; w.RemovedBy.Has(standby) && l.outlived(pt, current, w) {
			w.Delete(account.Deletion{Act: l.actOf(current)})
		}
	}
}
