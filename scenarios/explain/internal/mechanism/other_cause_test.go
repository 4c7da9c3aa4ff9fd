package mechanism

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// otherCause is a scenario's violation, with a history in which a bug has caused it.
type otherCause struct {
	file     string // without its directory and extension
	property string
	bug      string
	change   rewrite
}

var (
	byKey = every(func(batch *typed.Compacted) { batch.ByKey = true })

	sourceReportsNoConfigs = everyMessage(func(_ *scene, _ *delivery, res *wire.DescribeConfigsResponse) { res.Configs = nil })
	sourceReportsNewOffset = everyMessage(func(_ *scene, _ *delivery, res *wire.OffsetFetchResponse) {
		if res.Offsets != nil && len(*res.Offsets) > 0 {
			res.Offsets = &[]wire.CommittedOffset{{Partition: (*res.Offsets)[0].Partition, Offset: 1}}
		}
	})
)

// withoutOn drops the selected events of the cluster with that name.
func withoutOn(cluster string, selected test) rewrite {
	return func(s *scene) {
		without(selected, func(e *event.Event) bool { return s.ledger.Topology.Names.Cluster(s.clusterOf(e.Node)) == cluster })(s)
	}
}

// everyMarker turns one kind of transaction marker into another.
func everyMarker(from, to record.Control) rewrite {
	return every(func(write *typed.Appended) {
		if write.Batch.Control == from {
			write.Batch = new(*write.Batch)
			write.Batch.Control = to
		}
	})
}

const (
	lostAbort                = "abort-lost-in-an-unclean-election"
	rejoinsWithGap           = "follower-rejoins-with-a-gap"
	promotedAfterMissedAbort = "variants/replica-leads-after-one-that-missed-an-abort"
	expiredCommit            = "variants/replica-truncates-a-commit-that-has-expired"
	refilledWithoutMarker    = "variants/replica-spreads-an-open-transaction-by-a-refill"
	gapInFinalRead           = "../../explain/testdata/gap-shows-in-a-final-read"
)

var otherCausesOfLimits = map[string][]otherCause{
	lostAbort: {
		{lostAbort, "electable-complete", "the cleaner removes a committed record", everyMarker(record.Abort, record.Commit)},
		{lostAbort, "electable-complete", "the new leader serves an aborted record", everyMarker(record.Commit, record.Abort)},
		{lostAbort, "electable-complete", "the record goes missing without a compaction", without(kind(event.Compacted))},
		{lostAbort, "electable-complete", "the follower keeps a marker that its leader lacks", without(removal)},
		{lostAbort, "electable-complete", "a clean election loses the marker",
			every(func(change *typed.PartitionChanged) { change.Cause = event.CleanElection })},
		{lostAbort, "electable-complete", "the cleaner removes a record outside any transaction",
			every(func(write *typed.Appended) {
				write.Batch = new(*write.Batch)
				write.Batch.Transactional = false
			})},
	},
	rejoinsWithGap: {
		{rejoinsWithGap, "loss-accounted", "the record goes missing without a compaction", without(kind(event.Compacted))},
		{rejoinsWithGap, "loss-accounted", "the follower keeps the newer record, and loses the older one otherwise", without(removal)},
		{rejoinsWithGap, "loss-accounted", "a clean election loses the newer record",
			every(func(change *typed.PartitionChanged) { change.Cause = event.CleanElection })},
		{rejoinsWithGap, "loss-accounted", "the cleaner removes a record that has no successor",
			without(is(func(write typed.Appended) bool { return write.BaseOffset > 2 }))},
	},
	"both-compacted-after-expiry": {
		{"both-compacted-after-expiry", "promotion-keeps", "the cleaner removes the failover's value before it expires", byKey},
		{"both-compacted-after-expiry", "promotion-keeps", "the refill skips a record of the source", withoutOn("B", kind(event.Compacted))},
	},
	"replica-misses-an-expired-marker": {
		{"replica-misses-an-expired-marker", "client-transactions", "the follower skips a marker that exists", without(kind(event.Compacted))},
		{"replica-misses-an-expired-marker", "client-transactions", "the cleaner takes the marker for a superseded record", byKey},
		{"variants/replica-leads-without-a-marker", "client-transactions", "the marker is lost in another way", without(kind(event.Compacted))},
		{"variants/replica-commits-what-its-leader-compacted", "electable-complete", "the cleaner removes a committed record", byKey},
		{promotedAfterMissedAbort, "promotion-keeps", "the cleaner removes a committed record", everyMarker(record.Abort, record.Commit)},
		{promotedAfterMissedAbort, "promotion-keeps", "the former leader skips a marker that exists", byKey},
		{expiredCommit, "loss-accounted", "the failback truncates a marker that the source still has", withoutOn("B", kind(event.Compacted))},
		{expiredCommit, "loss-accounted", "the marker is lost without a truncation", without(kind(event.Truncated))},
		{refilledWithoutMarker, "consumer-progress", "the leader is stuck although it has not refilled the batch",
			without(kind(event.Refilled))},
		{refilledWithoutMarker, "consumer-progress", "the leader has refilled another batch",
			every(func(batch *typed.Refilled) { batch.BaseOffset, batch.End = batch.BaseOffset+1, batch.End+1 })},
		{refilledWithoutMarker, "consumer-progress", "a follower sends its leader the batch without a marker",
			func(s *scene) {
				refill := s.here.last(kind(event.Refilled))
				election := s.here.before(refill).last(kind(event.PartitionChanged))
				change := typed.AsPartitionChanged(election)
				change.Leader = refill.Node
				s.replace(election, change)
			}},
		{refilledWithoutMarker, "consumer-progress", "the refill leaves out a marker that exists", without(kind(event.Compacted))},
	},
	"initial-state-shared-epoch": {
		{"initial-state-shared-epoch", "log-matching", "both clusters use one epoch during the run",
			func(s *scene) {
				for i := range s.history {
					s.history[i].At++
				}
			}},
	},
	"migration-sync-overtaken": {
		{"migration-sync-overtaken", "metadata-sync", "the sync commits an older offset than it has read", sourceReportsNewOffset},
		{"variants/migration-config-write-held-up", "metadata-sync", "the sync writes a config that it has not read", sourceReportsNoConfigs},
	},
	"migration-source-without-a-leader": {
		{"migration-source-without-a-leader", "isr-heals", "the controller elects no leader for another reason",
			without(config("min.insync.replicas"))},
		{"migration-source-without-a-leader", "reaches-desired", "a failover waits for the source",
			every(func(intent *typed.IntentChanged) { intent.Desired = record.WantStopped })},
		{"variants/source-without-a-leader-takes-no-write", "becomes-writable", "the writes time out for another reason",
			without(config("min.insync.replicas"))},
		{"variants/source-without-a-leader-takes-no-marker", "consumer-progress", "a transaction on other partitions is stuck",
			every(func(write *typed.Appended) {
				if len(write.Batch.Transactions) > 0 {
					write.Batch = new(*write.Batch)
					write.Batch.Transactions = []record.Transaction{write.Batch.Transactions[0]}
					write.Batch.Transactions[0].Partitions = []id.Partition{write.Partition}
				}
			})},
	},
	"migration-gap-is-not-refilled": {
		{"migration-gap-is-not-refilled", "exact-cut", "the mirror skips a batch that the source has never compacted",
			without(kind(event.Compacted))},
		{"migration-gap-is-not-refilled", "exact-cut", "a clean election brings the batch back",
			every(func(change *typed.PartitionChanged) { change.Cause = event.CleanElection })},
		{gapInFinalRead, "mirror-complete", "the copy lacks a record that the source has never compacted",
			without(kind(event.Compacted))},
	},
	"migration-lme-in-own-epoch": {
		{"migration-lme-in-own-epoch", "reaches-desired", "the alignment is stuck on a mirrored epoch",
			every(func(response *typed.FetchAnswered) { response.LastFetchedEpoch = 0 })},
		{"variants/own-epoch-returns-while-mirroring", "lag-drains", "the fetcher is stuck on a mirrored epoch",
			every(func(response *typed.FetchAnswered) { response.LastFetchedEpoch = 0 })},
		{"variants/own-epoch-returns-while-mirroring", "lag-drains", "the fetcher ignores a response that has no error",
			every(func(response *typed.FetchAnswered) { response.Code = wire.OK })},
		{"variants/own-epoch-returns-while-mirroring", "lag-drains", "a clean election chooses a replica that has missed the alignment",
			every(func(change *typed.PartitionChanged) { change.Cause = event.CleanElection })},
	},
	"divergence-below-the-log-start": {
		{"variants/divergence-hides-a-marker", "consumer-progress", "the follower skips a marker that its leader still has",
			without(kind(event.StartMoved))},
		{"variants/divergence-hides-a-marker", "consumer-progress", "the transaction gets no marker, and the divergence hides another's",
			without(is(func(write typed.Appended) bool { return !write.Batch.IsData() && write.Batch.ProducerID == 0 }))},
		{"variants/divergence-of-a-deposed-leader", "consumer-progress", "the deposed leader skips a marker that its successor still has",
			without(kind(event.StartMoved))},
		{"variants/divergence-commits-a-stale-batch", "electable-complete", "the follower keeps a batch that its leader has not deleted",
			without(kind(event.StartMoved))},
		{"divergence-below-the-log-start", "cross-check", "the leader overlooks the divergence while it still has the offset",
			func(s *scene) {
				deletion := s.here.first(kind(event.StartMoved))
				fetch := s.here.after(deletion).first(by(deletion.Node), acceptedFetchOf(s.here.first(ownWrite).Node))
				s.replace(deletion, typed.AsFetchAnswered(fetch))
				s.replace(fetch, typed.AsStartMoved(deletion))
			}},
	},
	"migration-follower-starts-above-a-record": {
		{"migration-follower-starts-above-a-record", "electable-complete", "a follower that has a batch forgets its epoch",
			every(func(log *typed.Recovered) { log.LogStart = max(log.LogStart-1, 0) })},
		{"migration-follower-starts-above-a-record", "electable-complete", "the follower stops above the leader's log end",
			every(func(cut *typed.Truncated) { cut.LogEnd++ })},
		{"migration-follower-starts-above-a-record", "electable-complete", "the follower copies the record and loses it",
			func(s *scene) {
				copied := typed.AsAppended(s.here.last(ownWrite))
				copied.Origin = event.FromLeader
				s.replace(s.here.last(kind(event.StartMoved)), copied)
			}},
	},
	"refused-isr-change-arrives-late": {
		{"refused-isr-change-arrives-late", "durability", "the leader repeats the refused change in a new request",
			func(s *scene) {
				late := s.revealing().At - id.Second
				everyMessage(func(_ *scene, d *delivery, req *wire.AlterPartitionRequest) {
					if d.at > late {
						req.Correlation += 100
					}
				})(s)
			}},
	},
}

func TestEachLimitRefusesAnotherCause(t *testing.T) {
	testenv.Long(t)
	for _, limit := range limits {
		if len(otherCausesOfLimits[limit.Name]) == 0 {
			t.Errorf("%s has no case with another cause", limit.Name)
		}
		for _, c := range otherCausesOfLimits[limit.Name] {
			t.Run(limit.Name+"/"+c.bug, func(t *testing.T) {
				s := sceneIn(t, "../../../corpus/limits/"+c.file+".scn", "", c.property)
				if got := s.after(func(*scene) {}).limit(); got == nil || got.Name != limit.Name {
					t.Fatalf("the unchanged history is taken for %v", got)
				}
				if got := s.after(c.change).limit(); got != nil {
					t.Errorf("the bug is taken for %s: %+v", got.Name, s.facts)
				}
			})
		}
	}
}

// The files are relative to the directory scenarios. Those in explain/testdata show the finding with another trigger or symptom.
var otherCausesOfFindings = []struct {
	finding, revision string
	otherCause
}{
	{"stop-that-runs-again", "aligned", otherCause{"findings/stop-that-runs-again", "position-durable",
		"one pass writes two LMEs", without(kind(event.StopStepDone))}},
	{"stop-that-runs-again", "", otherCause{"explain/testdata/rerun-of-an-empty-log", "position-durable",
		"the rerun writes an epoch that the stop has not used", every(func(write *typed.PositionWriteCalled) { write.Epoch += 100 })}},
	{"position-not-waited-for", "", otherCause{"explain/testdata/lme-write-is-dropped", "position-durable",
		"the coordinator acknowledges an LME that it does not store",
		func(s *scene) {
			write := s.here.last(kind(event.PositionWriteCalled))
			response := typed.PositionWriteReturned{Partition: s.partition, Op: typed.AsPositionWriteCalled(write).Op}
			s.replace(s.here.after(write).first(kind(event.StopStepDone)), response)
		}}},
	{"started-both-ways", "", otherCause{"explain/testdata/loop-with-an-lme", "loss-accounted",
		"the loop truncates other records than the lost one",
		every(func(cut *typed.Truncated) { cut.LogEnd, cut.LogEndBefore = cut.LogEnd+100, cut.LogEndBefore+100 })}},
	{"mirrored-in-a-circle", "", otherCause{"explain/testdata/promoted-in-a-loop", "no-loop",
		"a batch comes back from a cluster that does not mirror", withoutOn("A", answeredLookup)}},
	{"epoch-reused-after-a-restart", "", otherCause{"explain/testdata/first-epoch-is-reused", "era-boundary",
		"the stop skips a bump that the log's epoch requires", every(func(done *typed.StopStepDone) { done.LastBatchEpoch = done.LeaderEpoch })}},
	{"epoch-cache-wiped-by-a-stop", "", otherCause{"explain/testdata/own-epoch-below-a-mirrored-one", "epoch-order",
		"a broker adds an epoch that is not its leader epoch", every(func(change *typed.PartitionChanged) { change.LeaderEpoch += 100 })}},
	{"failed-and-never-stopped", "aligned", otherCause{"findings/failed-and-never-stopped", "reaches-desired",
		"a retry is due and never happens", every(func(write *typed.StateStored) { write.Attempts = 1 })}},
	{"follower-of-an-empty-leader", "aligned", otherCause{"findings/follower-of-an-empty-leader", "no-hot-loop",
		"a leader with records refuses the follower", without(kind(event.StartMoved))}},
	{"replica-that-missed-the-alignment", "start-stop", otherCause{"findings/replica-that-missed-the-alignment", "no-hot-loop",
		"the leader loses its newest epoch without an alignment", without(answeredLookup)}},
	{"high-watermark-over-a-cut", "start-stop", otherCause{"findings/high-watermark-over-a-cut", "log-matching",
		"the leader accepts a fetch from the divergent follower",
		func(s *scene) {
			follower := s.here.last(kind(event.BecameFollower)).Node
			s.replace(s.here.last(appended(event.FromMirror)), typed.FetchAnswered{Partition: s.partition, To: follower, Fetcher: event.Follower})
		}}},
	{"mirroring-below-a-log-start", "start-stop", otherCause{"findings/mirroring-below-a-log-start", "mirror-prefix",
		"the source still has the divergent offset", withoutOn("B", kind(event.StartMoved))}},
	{"group-that-reads-on-at-the-source", "", otherCause{"explain/testdata/stale-offset-is-synced", "group-offset",
		"the sync makes up the offset's epoch",
		every(func(commit *typed.OffsetStored) {
			if commit.Origin == record.CommitMirror {
				commit.Epoch += 100
			}
		})}},
	{"cut-to-the-last-stable-offset", "", otherCause{"explain/testdata/commit-cut-on-the-next-cluster", "loss-accounted",
		"another truncation removes the COMMIT marker", every(func(cut *typed.Truncated) { cut.Cause = event.Diverged })}},
	{"acl-that-changes-sides", "", otherCause{"explain/testdata/acl-swapped-by-an-idle-mirror", "client-metadata",
		"the ACL changes without a write of a mirror", every(func(change *typed.AclChanged) { change.ByMirror = 0 })}},
	{"sync-goes-back", "", otherCause{"corpus/limits/migration-sync-overtaken", "metadata-sync",
		"the sync commits an older offset than it has read", sourceReportsNewOffset}},
}

func TestFindingsRefuseAnotherCause(t *testing.T) {
	testenv.Long(t)
	for _, c := range otherCausesOfFindings {
		t.Run(c.finding+"/"+c.bug, func(t *testing.T) {
			s := sceneIn(t, "../../../"+c.file+".scn", c.revision, c.property)
			if got := s.after(func(*scene) {}).findings(); !slices.Contains(got, c.finding) {
				t.Fatalf("the unchanged history shows only %v", got)
			}
			if slices.Contains(s.after(c.change).findings(), c.finding) {
				t.Errorf("the bug is taken for the finding: %+v", s.facts)
			}
		})
	}
}
