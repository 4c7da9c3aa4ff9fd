package plog

// Producers is the number of producer entries, which nobody but tests asks for.
func (l *Log) Producers() int { return len(l.state.Producers) }

// Aborted returns the aborted transactions with an offset at or above from and below to, in the order of their markers.
func (l *Log) Aborted(from, to int64) []AbortedTransaction {
	return overlapping(l.files.Aborted, from, to)
}
