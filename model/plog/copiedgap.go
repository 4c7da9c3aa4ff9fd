package plog

import "mirrorsim/model/record"

// CleanedEnd is the offset below which lie all records that compaction has removed others in favour of; 0 if it has removed none.
func (l *Log) CleanedEnd() int64 { return l.files.CleanedTo }

// NoteCopiedGap is called before a fetched batch is appended, with the CleanedEnd of the log that it comes from. If records are
// missing before or inside b, CutOutsideCleaned treats them as removed by this log's own cleaner.
func (l *Log) NoteCopiedGap(b *record.Batch, cleanedEnd int64) {
	if cleanedEnd > l.files.End && (b.Base > l.files.End || b.Compacted()) {
		l.noteCleaned(l.files.End, cleanedEnd)
	}
}
