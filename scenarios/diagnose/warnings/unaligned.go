package warnings

import (
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// unalignedLog is a mirror that has yet to align its log, in one state of one standstill.
type unalignedLog struct {
	standstill episode
	state      record.State
}

func (unalignedLog) isOccurrence() {}

// earlyCount is a count of truncated records that was taken while some of its logs were unaligned. The line that accepts this may stand
// after the count, so the warning waits for the end of the run.
type earlyCount struct {
	line      *format.Expect
	unaligned []unalignedLog
}

func isUnaligned(s record.State) bool { return s == record.Preparing || s == record.Failed }

// unalignedAt returns the log of a partition, if it is unaligned now.
func (r *Review) unalignedAt(tp format.TP) (_ unalignedLog, ok bool) {
	state := r.Checked().State(tp)
	if !isUnaligned(state) {
		return unalignedLog{}, false
	}
	return unalignedLog{r.standstills.current(r.placeOf(tp)), state}, true
}

func (r *Review) unalignedLogsShownBy(line metLine) []occurrence {
	is, ok := expectedState(line.Expectation)
	if !ok || !isUnaligned(is.State) || line.how == cameTrue {
		return nil
	}
	if log, unaligned := r.unalignedAt(is.TP); unaligned {
		return []occurrence{log}
	}
	return nil
}

// noteEarlyCount notes a line that expects or bounds the records which log alignment truncates, if that alignment has not happened.
func (r *Review) noteEarlyCount(e *format.Expect) {
	whole, ok := e.Do.(format.ReportIs)
	if !ok || !slices.Contains([]format.Heading{format.Discarded, format.Trimmed, format.CopiedAgain}, whole.Heading) {
		return
	}
	expectsNone := !whole.AtMost && whole.N == 0
	finalBound := whole.AtMost && !expect.BoundsRecords(whole) && r.Losses().Final
	if !expectsNone && !finalBound {
		return
	}
	count := earlyCount{line: e}
	for _, part := range format.PerPartition(whole, r.Checked()) {
		tp := part.(format.ReportIs).TP
		if log, unaligned := r.unalignedAt(tp); unaligned && r.written(tp) {
			count.unaligned = append(count.unaligned, log)
		}
	}
	if len(count.unaligned) > 0 {
		r.earlyCounts = append(r.earlyCounts, count)
	}
}

// checkEarlyCounts warns of each early count whose unaligned logs no line has accepted. That replaces the line's other warning that it
// tested nothing.
func (r *Review) checkEarlyCounts() {
	for _, count := range r.earlyCounts {
		var lines []string
		for _, log := range count.unaligned {
			if !r.acceptance.has(log) {
				lines = append(lines, r.quoteLine(stateLine(r.tpOf(log.standstill.place), log.state)))
			}
		}
		if len(lines) == 0 {
			continue
		}
		r.withdrawIneffective(count.line.Line, count.line.String())
		remedy := "put `until state` or `until quiet` before it, or accept that with " + lines[0] + " next to it"
		if len(lines) > 1 {
			remedy += ", and such a line for each other partition"
		}
		r.cannotFail(count.line, "checks nothing: the mirror has not aligned its log yet", remedy)
	}
}
