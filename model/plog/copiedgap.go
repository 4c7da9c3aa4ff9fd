package plog

import "mirrorsim/model/record"

// NoteCopiedGap is called before b, fetched from a log that ends at end, is appended. If that log's cleaner has removed records
// before or inside b, CutOutsideCleaned treats them as removed by this log's cleaner, because of any record below end.
func (l *Log) NoteCopiedGap(b *record.Batch, end int64) {
	if b.Base > l.files.End || b.Compacted() {
		l.noteCleaned(l.files.End, end)
	}
}
