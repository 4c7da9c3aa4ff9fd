package ledger

import (
	"strings"

	"mirrorsim/checkers/internal/account"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// defaultRetentionMs is Kafka's default of retention.ms.
const defaultRetentionMs = 7 * 24 * 60 * 60 * 1000

// outlived reports whether the configs of cluster c let retention delete w by now.
func (l *Ledger) outlived(pt *Part, c id.Cluster, w *account.Write) bool {
	limit := int64(defaultRetentionMs)
	if config := l.Topics[pt.Topic].Config(c, record.RetentionMs); config.Set {
		limit = config.Number
	}
	return l.cleanupPolicy(pt, c) != "compact" && limit >= 0 && int64((l.Now-w.Timestamp)/id.Millisecond) >= limit
}

func (l *Ledger) cleanupPolicy(pt *Part, c id.Cluster) string {
	return record.ConfigText(record.CleanupPolicy, l.Topics[pt.Topic].Config(c, record.CleanupPolicy).Number)
}

// compactsUnlikeProduction reports whether the configs of cluster c compact the topic, and those of production do not.
func (l *Ledger) compactsUnlikeProduction(pt *Part, c id.Cluster) bool {
	compacts := func(c id.Cluster) bool { return strings.Contains(l.cleanupPolicy(pt, c), "compact") }
	current, ok := pt.Loss.timeline.Current()
	return ok && compacts(c) && !compacts(current)
}

// bookOverdue is called before a standby takes over production. A record that the standby has deleted counts as deleted by production
// if production had it, and its retention has passed too. Production would have deleted it, had it been running.
func (l *Ledger) bookOverdue(pt *Part, standby id.Cluster) {
	current, ok := pt.Loss.timeline.Current()
	all := pt.book.All()
	for i := 0; ok && i < len(all); i++ {
		w := &all[i]
		served := w.Copies.Has(current) && !w.LeftBehind.Has(current)
		if served && w.RemovedBy.Has(standby) && l.outlived(pt, current, w) {
			w.Delete(account.Deletion{Act: l.actOf(current)})
		}
	}
}
