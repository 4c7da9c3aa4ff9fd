package warnings

import (
	"fmt"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// checkLosses warns of the categories of the loss report that surprise an application, although they need not violate a property.
func (ls *losses) checkLosses() {
	const retainLonger = "keep delete.retention.ms above the longest pause or lag"
	names := ls.run.Ledger().Topology.Names
	for _, report := range ls.run.Ledger().LossReports() {
		where := func(x ledger.LostRecord) string {
			return names.Cluster(x.Cluster) + "/" + names.Partition(report.Partition)
		}
		warnRanges := func(kind Kind, records []ledger.LostRecord, problem string, remedy func(last ledger.LostRecord) string) {
			for len(records) > 0 {
				n := consecutive(records)
				first, last := records[0], records[n-1]
				ls.warn.harm(kind, 0, where(first)+" "+expect.OffsetRange(first.Offset, last.Offset), plain(problem, remedy(last)))
				records = records[n:]
			}
		}
		deleteAgain := func(last ledger.LostRecord) string { return ls.deletionRemedy(report.Partition, last) }
		retainMarkers := func(ledger.LostRecord) string { return retainLonger }
		for _, x := range ls.unacceptedOf(&report, ledger.LossUndeleted) {
			ls.warn.harm(TombstoneExpired, 0, fmt.Sprintf("%s key=%d", where(x), x.Key),
				plain("survives on a replica, because its tombstone expired before it was copied", retainLonger))
		}
		warnRanges(DeletionUndone, report.Returned, "came back after DeleteRecords had succeeded", deleteAgain)
		warnRanges(MarkerExpired, report.Unaborted,
			"was aborted, but is committed or open on a replica that missed the expired ABORT marker", retainMarkers)
		warnRanges(MarkerExpired, ls.unacceptedOf(&report, ledger.LossMarkerExpired),
			"was committed, but is aborted or open on a replica that missed the expired COMMIT marker", retainMarkers)
	}
}

// deletionRemedy returns the remedy for a range of deleted records that came back. The new request ends with the range's last record.
// The original request's offset can be above this log's high watermark, or above records that were written to this log since.
func (ls *losses) deletionRemedy(p id.Partition, last ledger.LostRecord) string {
	const wait = "wait until every replica and mirror has the new log start offset"
	l := ls.run.Ledger()
	if log := l.Logs.OfCluster(l.Seek(p), last.Cluster); log != nil && log.Start > last.Offset { // they are gone again
		return wait + ", or delete the records again before a consumer can read them"
	}
	request := format.DeleteRecords{Partition: ls.run.tpOf(place{Cluster: last.Cluster, Partition: p}), Before: last.Offset + 1}
	return fmt.Sprintf("%s, or delete the records again with `%s` after the failover, failback or election, "+
		"before a consumer reads them (a higher offset can be refused, or delete new records)", wait, request.AppendText(nil))
}

// consecutive returns how many of the leading records are on one cluster at consecutive offsets.
func consecutive(records []ledger.LostRecord) int {
	n := 1
	for n < len(records) && records[n].Cluster == records[0].Cluster && records[n].Offset == records[n-1].Offset+1 {
		n++
	}
	return n
}
