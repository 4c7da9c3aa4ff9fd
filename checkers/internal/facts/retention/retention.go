package retention

import (
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Kafka's defaults of retention.ms and delete.retention.ms.
const (
	defaultRetentionMs       = 7 * 24 * 60 * 60 * 1000
	defaultDeleteRetentionMs = 24 * 60 * 60 * 1000
)

// Config is the value of one topic config, as record.ConfigValue has it. The zero value stands for Kafka's default.
type Config struct {
	Set    bool
	Number int64
}

// passed reports whether age has reached the config's limit in milliseconds. A negative limit is never reached.
func (c Config) passed(age id.Duration, kafkaDefault int64) bool {
	limit := kafkaDefault
	if c.Set {
		limit = c.Number
	}
	return limit >= 0 && int64(age/id.Millisecond) >= limit
}

// Policy is the configs that decide which values a topic keeps.
type Policy struct{ CleanupPolicy, RetentionMs Config }

// Keys are the configs of a Policy.
var Keys = [...]record.ConfigKey{record.RetentionMs, record.CleanupPolicy}

// Deletes reports whether retention may delete a record of that age.
func (p Policy) Deletes(age id.Duration) bool {
	return p.cleanup() != "compact" && p.RetentionMs.passed(age, defaultRetentionMs)
}

// Compacts reports whether the cleaner may remove a record in favour of a newer one.
func (p Policy) Compacts() bool { return strings.Contains(p.cleanup(), "compact") }

func (p Policy) cleanup() string {
	return record.ConfigText(record.CleanupPolicy, p.CleanupPolicy.Number)
}

// Check is a retention check. A paused or slow leader finishes it later, by the configs that it began with. The zero value is no check.
type Check struct {
	At     id.Duration
	Policy Policy
}

// Deletes reports whether the check may delete a record with that timestamp.
func (c Check) Deletes(timestamp id.Duration) bool {
	return c != Check{} && c.Policy.Deletes(c.At-timestamp)
}

// TombstoneExpired reports whether the cleaner may remove a tombstone of that age, given the topic's delete.retention.ms.
func TombstoneExpired(deleteRetentionMs Config, age id.Duration) bool {
	return deleteRetentionMs.passed(age, defaultDeleteRetentionMs)
}
