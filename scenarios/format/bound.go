package format

import "strings"

// boundView is the optional part of a View that widens a bound beyond the count that it names.
type boundView interface {
	// OtherLosses returns how many records of e's partitions are lost in ways that no bound of the scenario counts, and describes them.
	OtherLosses(e ReportIs) (n int64, losses []string)
	// SkippedByReset returns how many unread records of tp a group has skipped for lack of a usable committed offset.
	SkippedByReset(group string, tp TP) int64
}

// partitionCount reads TP=N or TP<=N.
func (l *line) partitionCount(most int64) (tp TP, n int64, atMost bool) {
	key, value := l.compared("TP=N", "=", "<=")
	word := key + "=" + value
	key, atMost = strings.CutSuffix(key, "<")
	return l.plainTP(word, key), l.number(word, value, 0, most), atMost
}

func countOperator(atMost bool) string {
	if atMost {
		return "<="
	}
	return "="
}
