package runbooktest

import (
	"fmt"
	"slices"

	"pgregory.net/rapid"
)

type phaseKind struct {
	name    string
	write   func(*builder)
	harmful bool
	final   bool          // no phase may follow it
	adjust  func(*layout) // makes a layout suit a harmful phase; nil if all do
}

// activities neither start nor stop a mirror, so they can also run during a drill.
var activities = []*phaseKind{
	{name: "write", write: (*builder).writeToProduction},
	{name: "expire", write: (*builder).expireInProduction},
	{name: "open-transaction", write: (*builder).openTransaction},
	{name: "end-transactions", write: (*builder).endTransactions},
	{name: "transaction", write: (*builder).wholeTransaction},
	{name: "join-group", write: func(b *builder) { b.join(b.active(), b.pickPartition()) }},
	{name: "resume-group", write: (*builder).resumeGroup},
	{name: "reset-offset", write: (*builder).resetOffset},
	{name: "compact", write: (*builder).compact},
	{name: "expire-tombstone", write: (*builder).expireMirroredTombstone},
	{name: "elect", write: func(b *builder) { b.elect(b.pickPartition()) }},
}

// operations change the mirrors or the topics.
var operations = []*phaseKind{
	{name: "drill", write: func(b *builder) { b.drill(b.pickStandby()) }},
	{name: "drill-on-spare", write: (*builder).drillOnSpare},
	{name: "planned-switch", write: func(b *builder) { b.harmlessFailover(noOutage) }},
	{name: "disaster", write: func(b *builder) { b.harmlessFailover(pickOne(b, crash, isolate)) }},
	{name: "add-follower", write: (*builder).addFollower},
	{name: "switch-and-repoint", write: (*builder).switchAndRepoint},
	{name: "expire-on-old-source", write: (*builder).expireOnOldSource},
	{name: "create-topic", write: func(b *builder) { b.createTopic("t"); b.catchUpAll() }},
	{name: "create-partition", write: func(b *builder) { b.tidyUp(); b.createPartition(); b.catchUpAll() }},
	{name: "skip-and-rewind", write: (*builder).skipAndRewind},
}

var harms = []*phaseKind{
	{name: "failover-with-lag", harmful: true, write: (*builder).failOverWithLag},
	{name: "topic-left-behind", harmful: true, write: (*builder).leaveTopicBehind, adjust: (*layout).usePatterns},
	{name: "skip-without-synced-offset", harmful: true, write: (*builder).skipWithoutSyncedOffset},
	{name: "failover-to-trimmed-drill-copy", harmful: true, write: (*builder).failOverToTrimmedDrillCopy},
	{name: "write-to-old-source", harmful: true, write: (*builder).writeToOldSource},
	{name: "write-to-drill-copy", harmful: true, write: (*builder).writeToDrillCopy},
	{name: "commit-on-old-source", harmful: true, write: (*builder).commitOnOldSource},
	{name: "failback-to-trimmed-old-source", harmful: true, write: (*builder).failBackToTrimmedOldSource},
	{name: "delete-unmirrored-records", harmful: true, write: (*builder).deleteUnmirroredRecords},
	{name: "expire-unmirrored-tombstone", harmful: true, write: (*builder).expireUnmirroredTombstone},
	{name: "partition-left-behind", harmful: true, write: (*builder).leavePartitionBehind},
	{name: "skip-after-retention", harmful: true, write: (*builder).skipAfterRetention},
	{name: "delete-topic", harmful: true, write: (*builder).deleteTopic},
	{name: "forgotten-restart", harmful: true, write: (*builder).forgetRestart},
	{name: "skip-added-partition", harmful: true, write: (*builder).skipAddedPartition},
	{name: "skip-in-the-last-step", harmful: true, final: true, write: func(b *builder) { b.skipAtFailover() }},
}

// stays let time pass. Each costs as much as several runbooks without one, so plans draws them separately.
var stays = []*phaseKind{
	{name: "stay", write: (*builder).workAndStay},
	{name: "stay-on-standby", write: (*builder).stayOnStandby},
	{name: "stay-in-drill", write: (*builder).stayInDrill},
	{name: "stay-with-idle-group", write: (*builder).stayWithIdleGroup},
	{name: "stay-with-backlog", write: (*builder).stayWithBacklog},
	{name: "stay-before-failover", write: (*builder).stayBeforeFailover},
	{name: "stay-with-shorter-standby", write: (*builder).stayWithShorterStandby},
}

var harmfulStays = []*phaseKind{
	{name: "outage-outlasts-retention", harmful: true, write: (*builder).outlastRetention, adjust: (*layout).letRecordsExpire},
	{name: "skip-after-offset-expired", harmful: true, write: (*builder).skipAfterOffsetExpired},
	{name: "shorter-standby-promoted", harmful: true, write: (*builder).failOverToShorterStandby, adjust: (*layout).lengthenRetention},
	{name: "stale-failback", harmful: true, write: (*builder).failBackAfterTombstoneExpired, adjust: (*layout).letTombstonesExpireFirst},
	{name: "stale-failover", harmful: true, write: (*builder).failOverAfterTombstoneExpired, adjust: (*layout).letTombstonesExpireFirst},
}

// A phase is a kind and its parameters. Choices are taken modulo the number of options, so a phase is valid in every state.
type phase struct {
	kind    *phaseKind
	choices [24]uint8
	batch   int     // records per batch
	nested  []phase // the activities in production, if the phase has a drill
}

type layout struct {
	clusterCount   int
	brokers        int  // of each cluster
	partitionCount int  // of the first topic
	patterns       bool // the mirrors have include= patterns
	// endlessTransactions means that transaction.timeout.ms outlasts the runbook. Otherwise it is shorter than every stay.
	endlessTransactions bool
	topicConfig
}

func (l *layout) usePatterns() { l.patterns = true }

type plan struct {
	layout
	phases         []phase
	last           *phase // a final phase, or nil
	groupMovesLast bool   // unless there is a final phase, the last step starts a group in production
}

// GoString keeps rapid's log of the draws short. A failure prints the whole runbook.
func (ph phase) GoString() string { return ph.kind.name }

// GoString lists the layout and the kinds of the phases.
func (p plan) GoString() string { return fmt.Sprintf("%+v %#v %#v", p.layout, p.phases, p.last) }

// with returns a copy of p that has ph at the given index.
func (p plan) with(index int, ph phase) plan {
	p.phases = slices.Insert(slices.Clone(p.phases), index, ph)
	return p
}

// uniform draws from 0 to n-1 evenly, whereas rapid's integers favor small values. It still shrinks towards 0.
func uniform(n int) *rapid.Generator[int] {
	return rapid.Custom(func(t *rapid.T) (value int) {
		for range 7 {
			if value *= 2; rapid.Bool().Draw(t, "bit") {
				value++
			}
		}
		return value * n / 128
	})
}

var batchSizes = rapid.SampledFrom([]int{1, 10, 2, 3})

func phasesOf(kinds []*phaseKind, nested *rapid.Generator[[]phase]) *rapid.Generator[phase] {
	index := uniform(len(kinds))
	return rapid.Custom(func(t *rapid.T) phase {
		ph := phase{kind: kinds[index.Draw(t, "kind")], batch: batchSizes.Draw(t, "batch")}
		for i := range ph.choices {
			ph.choices[i] = rapid.Uint8().Draw(t, "choice")
		}
		ph.nested = nested.Draw(t, "nested")
		return ph
	})
}

var (
	nestedPhases = rapid.SliceOfN(phasesOf(activities, rapid.Just[[]phase](nil)), 0, 3)
	// The two kinds of drill have the most variations, so they are listed three times.
	harmlessPhases = phasesOf(slices.Concat(activities, slices.Repeat(operations[:2], 2), operations), nestedPhases)
	stayPhases     = phasesOf(slices.Concat(stays[:2], stays), nestedPhases)
	harmfulPhases  = phasesOf(slices.Concat(harms, harms, harmfulStays), nestedPhases)
)

func oneOf[T any](options ...T) *rapid.Generator[T] {
	return rapid.Map(uniform(len(options)), func(i int) T { return options[i] })
}

var topicConfigs = rapid.Custom(func(t *rapid.T) topicConfig {
	limits := oneOf(defaultLimit, short, unlimited)
	return topicConfig{
		policy:          oneOf(deleteOnly, compactAndDelete, compactOnly).Draw(t, "cleanup.policy"),
		retention:       limits.Draw(t, "retention.ms"),
		deleteRetention: limits.Draw(t, "delete.retention.ms"),
	}
})

// stayCounts draws the number of harmless stays in a plan.
var stayCounts = oneOf(slices.Concat(slices.Repeat([]int{0}, 12), []int{1, 1, 1, 2})...)

// plans draws a plan. Half of the plans have one harmful phase, and the others have none.
var plans = rapid.Custom(func(t *rapid.T) plan {
	p := plan{layout: layout{
		clusterCount:        2 + min(1, uniform(3).Draw(t, "clusters")),
		brokers:             1 + uniform(3).Draw(t, "brokers")/2,
		partitionCount:      1 + uniform(3).Draw(t, "partitions")/2,
		patterns:            rapid.Bool().Draw(t, "patterns"),
		endlessTransactions: rapid.Bool().Draw(t, "endless transactions"),
		topicConfig:         topicConfigs.Draw(t, "config"),
	}}
	p.phases = rapid.SliceOfN(harmlessPhases, 0, 10).Draw(t, "before")
	p.groupMovesLast = uniform(4).Draw(t, "group moves last") == 3
	if rapid.Bool().Draw(t, "harmful") {
		harm := harmfulPhases.Draw(t, "harm")
		if harm.kind.adjust != nil {
			harm.kind.adjust(&p.layout)
		}
		if harm.kind.final {
			p.last = &harm
		} else {
			p.phases = append(p.phases, harm)
		}
	}
	p.phases = append(p.phases, rapid.SliceOfN(harmlessPhases, 0, 4).Draw(t, "after")...)
	for range stayCounts.Draw(t, "stays") {
		p = p.with(uniform(len(p.phases)+1).Draw(t, "index"), stayPhases.Draw(t, "stay"))
	}
	return p
})
