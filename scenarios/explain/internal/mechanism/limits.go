package mechanism

import (
	"slices"

	"mirrorsim/checkers/symptom"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Limit is a way in which hardened is known to violate a property.
type Limit struct {
	Name       string // of its scenario in scenarios/corpus/limits
	Title      string
	Harm       string // as in format.Finding
	Breaks     *Assumption
	properties []string
	evidence   fact
}

var limits = []Limit{
	{
		Name:       "both-compacted-after-expiry",
		Title:      "A key that both clusters have compacted is lost by an early promotion",
		Harm:       "loss",
		Breaks:     &withinDeleteRetention,
		properties: []string{"promotion-keeps", "electable-complete"},
		evidence:   forEachNamedRecord((*scene).compactedOnBothClusters),
	},
	{
		Name:   "replica-misses-an-expired-marker",
		Title:  "A replica that misses an expired transaction marker blocks or misleads read_committed consumers",
		Harm:   "consumers",
		Breaks: &withinDeleteRetention,
		properties: []string{
			"client-records", "client-transactions", "consumer-progress", "electable-complete", "group-offset", "no-open-transaction",
			"promotion-keeps", "loss-accounted"},
		evidence: either(
			all(shows(symptom.LostCommit), (*scene).truncatesExpiredCommit),
			all(shows(symptom.StuckLastStableOffset), violates("client-records", "client-transactions"), (*scene).readEndsAtMissedMarker),
			all(shows(symptom.StuckLastStableOffset), (*scene).leaderLacksMarker),
			all(shows(symptom.OpenTransaction), (*scene).replicaLacksMarker),
			all(either(anomaly("aborted-read"), anomaly("hanging-transaction"), violates("electable-complete")), (*scene).recordMissedMarker),
			all(either(violates("electable-complete"), shows(symptom.WithheldRecords)), (*scene).leaderMissedMarkerOfRecord),
			all(violates("promotion-keeps"), forEachNamedRecord((*scene).committedByMissedAbort))),
	},
	{
		Name:       "initial-state-shared-epoch",
		Title:      "A refill mixes two clusters' batches of one leader epoch",
		Harm:       "divergence",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"log-matching"},
		evidence:   all(shows(symptom.WrongRefill), (*scene).initialLogsShareNamedEpoch),
	},
	{
		Name:       "migration-sync-overtaken",
		Title:      "A delayed or stale response from an unmodified source restores older metadata",
		Harm:       "bookkeeping",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"metadata-sync"},
		evidence: all((*scene).hasUnmodifiedSource, either(
			all(shows(symptom.OutdatedSync), (*scene).writesWhatItRead,
				either((*scene).syncWasHeldUp, (*scene).sourceReportedReplacedValue)),
			all(shows(symptom.OutdatedSync, symptom.ForeignValue), (*scene).configWriteWasOvertaken))),
	},
	{
		Name:       "migration-source-without-a-leader",
		Title:      "An unmodified source keeps Kafka's bug that leaves a partition without a leader",
		Harm:       "unavailable",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"isr-heals", "reaches-desired", "lag-drains", "consumer-progress", "becomes-writable", "fault-isolation"},
		evidence: either(
			(*scene).lostLeaderOnUnmodifiedCluster,
			all(shows(symptom.UnfinishedTransaction), (*scene).transactionLostALeader)),
	},
	{
		Name:       "migration-gap-is-not-refilled",
		Title:      "After an unclean election, the copy of an unmodified source keeps a compaction gap that it has copied",
		Harm:       "loss",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"exact-cut", "mirror-complete"},
		evidence:   all(either(keptGap, anomaly("unsynced-records")), (*scene).copiedGapOfUnmodifiedSource),
	},
	{
		Name:       "migration-lme-in-own-epoch",
		Title:      "After an unclean election, the copy of an unmodified source cannot be aligned again",
		Harm:       "unavailable",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"reaches-desired", "lag-drains"},
		evidence: either(
			all((*scene).awaitsConfirmingFetch, (*scene).asksUnmodifiedSourceForOwnEpoch),
			all(shows(symptom.Lag), (*scene).mirrorsFromOwnEpoch)),
	},
	{
		Name:       "divergence-below-the-log-start",
		Title:      "In an unmodified cluster, a follower misses a divergence among deleted records, and keeps their producer state",
		Harm:       "consumers",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"cross-check", "loss-accounted", "consumer-progress", "electable-complete"},
		evidence: all((*scene).onUnmodifiedCluster, either((*scene).acknowledgesUntruncatedWrite, hangingTransaction,
			all(violates("electable-complete"), (*scene).leaderKeepsUntruncatedWrite))),
	},
	{
		Name:       "migration-follower-starts-above-a-record",
		Title:      "After an unclean election in an unmodified cluster, a follower with an empty log skips new records",
		Harm:       "loss",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"electable-complete", "durability", "linearizable-log", "loss-accounted"},
		evidence:   all((*scene).onUnmodifiedCluster, either((*scene).resumesAboveNamedOffset, (*scene).fetchesAboveNamedOffset)),
	},
	{
		Name:       "refused-isr-change-arrives-late",
		Title:      "In an unmodified cluster, a late copy of a refused AlterPartition request adds a lagging replica to the ISR",
		Harm:       "loss",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"durability", "electable-complete", "linearizable-log", "loss-accounted", "cross-check", "client-records"},
		evidence:   all(lossOnElection, (*scene).onUnmodifiedCluster, (*scene).joinsByRefusedRequest),
	},
	{
		Name:       "abort-lost-in-an-unclean-election",
		Title:      "In an unmodified cluster, an unclean election commits a record that a replica compacts away as aborted",
		Harm:       "loss",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"electable-complete"},
		evidence:   all((*scene).onUnmodifiedCluster, forEachNamedRecord((*scene).compactedUnderLostAbort)),
	},
	{
		Name:       "follower-rejoins-with-a-gap",
		Title:      "In an unmodified cluster, a follower rejoins the ISR without a record that it compacted away before an unclean election",
		Harm:       "loss",
		Breaks:     &hardenedFromTheStart,
		properties: []string{"loss-accounted"},
		evidence:   all((*scene).onUnmodifiedCluster, forEachNamedRecord((*scene).compactedForLostSuccessor)),
	},
}

// Limits returns the known limits of hardened.
func Limits() []Limit { return slices.Clone(limits) }

// LimitViolates reports whether some limit violates the property.
func LimitViolates(property string) bool {
	return slices.ContainsFunc(limits, func(l Limit) bool { return slices.Contains(l.properties, property) })
}

// LimitBehind repeats a run that has failure p, and returns the limit whose evidence precedes p, or nil.
func LimitBehind(s *format.Scenario, o runner.Options, p runner.Problem) (*Limit, error) {
	scene, err := sceneOf(s, o, p)
	if scene == nil {
		return nil, err
	}
	return scene.limit(), nil
}

func (s *scene) limit() *Limit {
	for i := range limits {
		l := &limits[i]
		if slices.Contains(l.properties, s.property) && l.Breaks.isBroken(s) && l.evidence(s) {
			return l
		}
	}
	return nil
}
