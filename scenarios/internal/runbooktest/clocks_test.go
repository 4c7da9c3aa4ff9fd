package runbooktest

import (
	"fmt"
	"math"
	"time"
)

// hours is a length of time, or a moment since the start of a runbook. Only stays count: all other steps together take minutes.
type hours int

// Every stay is a multiple of 9 hours, and so is every age. Every limit is at least 3 hours from such a multiple.
// No outcome therefore depends on the other steps, on the transaction timeout or on the moment of a retention check.
const (
	nineHours  hours = 9   // shorter than every limit
	overnight  hours = 18  // longer than shortLimit
	weekend    hours = 54  // longer than the default delete.retention.ms
	nineDays   hours = 216 // longer than every limit
	threeWeeks hours = 504

	shortLimit hours = 13
	day        hours = 24
	week       hours = 168
	forever    hours = math.MaxInt32

	offsetsRetention = week
)

var stayLengths = []hours{nineHours, overnight, weekend, nineDays, threeWeeks}

func (h hours) String() string {
	if h%day == 0 {
		return fmt.Sprintf("%dd", h/day)
	}
	return fmt.Sprintf("%dh", int(h))
}

// A limit is a value of retention.ms or delete.retention.ms.
type limit string

const (
	defaultLimit limit = "default"
	short        limit = "short"
	unlimited    limit = "unlimited"
)

func (l limit) length(byDefault hours) hours {
	return map[limit]hours{defaultLimit: byDefault, short: shortLimit, unlimited: forever}[l]
}

// value returns the limit as a config step has it. An empty value deletes the config.
func (l limit) value(ifUnlimited string) string {
	return map[limit]string{short: shortLimitMs, unlimited: ifUnlimited}[l]
}

var shortLimitMs = fmt.Sprint((time.Duration(shortLimit) * time.Hour).Milliseconds())

type cleanupPolicy string

const (
	deleteOnly       cleanupPolicy = "delete"
	compactAndDelete cleanupPolicy = "compact,delete"
	compactOnly      cleanupPolicy = "compact"
)

// A topicConfig is given to every topic of a runbook when it is created. The mirrors sync it, so all clusters run the same clocks.
type topicConfig struct {
	policy          cleanupPolicy
	retention       limit
	deleteRetention limit
}

func (c topicConfig) retentionMs() string { return c.retention.value("-1") }

// deleteRetentionMs writes no limit as the highest value, because Kafka rejects -1 for delete.retention.ms.
func (c topicConfig) deleteRetentionMs() string {
	return c.deleteRetention.value(fmt.Sprint(int64(math.MaxInt64)))
}

// recordLife returns the age at which retention deletes a batch.
func (c topicConfig) recordLife() hours {
	if c.policy == compactOnly {
		return forever
	}
	return c.retention.length(week)
}

// tombstoneLife returns the time for which the cleaner keeps a tombstone or an ABORT marker.
func (c topicConfig) tombstoneLife() hours {
	if c.policy == deleteOnly {
		return forever
	}
	return c.deleteRetention.length(day)
}

// allowDeletion makes retention and delete-records apply to the topics.
func (l *layout) allowDeletion() {
	if l.policy == compactOnly {
		l.policy = compactAndDelete
	}
}

// letRecordsExpire changes the config as little as possible, so that recordLife is finite.
func (l *layout) letRecordsExpire() {
	l.allowDeletion()
	if l.retention == unlimited {
		l.retention = short
	}
}

// lengthenRetention makes production keep its records for a week or more, on topics that retention applies to.
func (l *layout) lengthenRetention() {
	l.allowDeletion()
	if l.retention == short {
		l.retention = defaultLimit
	}
}

// letTombstonesExpireFirst makes a weekend long enough for a tombstone to expire, and too short for a value.
func (l *layout) letTombstonesExpireFirst() {
	if l.policy == deleteOnly {
		l.policy = compactOnly
	}
	if l.retention == short {
		l.retention = unlimited
	}
	if l.deleteRetention == unlimited {
		l.deleteRetention = short
	}
}

// restoreConfigs makes certain that production runs the runbook's clocks. Under aligned, a copy can be promoted before it has the configs.
func (b *builder) restoreConfigs() {
	if b.failedOver {
		for _, topic := range b.active().topics() {
			b.configure(topic, "under aligned: ")
		}
	}
}

// configure gives a topic of production the runbook's config. scope is a prefix for the steps.
func (b *builder) configure(topic, scope string) {
	set := func(name, value string) { b.do("%sconfig %s on %s %s=%s", scope, topic, b.active().name, name, value) }
	if b.policy != deleteOnly {
		set("cleanup.policy", string(b.policy))
	}
	if b.retention != defaultLimit {
		set("retention.ms", b.retentionMs())
	}
	if b.deleteRetention != defaultLimit {
		set("delete.retention.ms", b.deleteRetentionMs())
	}
}
