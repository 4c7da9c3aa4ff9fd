package record

// CompactionLagRule is the constraint between two topic configs that Kafka checks in LogConfig.validateValues.
const CompactionLagRule = "min.compaction.lag.ms must not exceed max.compaction.lag.ms"

// IsCompactionLag reports whether k is one of the configs of [CompactionLagRule].
func (k ConfigKey) IsCompactionLag() bool { return k == MinCompactionLagMs || k == maxCompactionLagMs }

// CompactionLagsConflict reports whether a topic's configs break [CompactionLagRule]. valueOf returns "" for a config that is not set.
// Neither default conflicts with any value.
func CompactionLagsConflict(valueOf func(ConfigKey) string) bool {
	least, hasLeast := ParseConfig(MinCompactionLagMs, valueOf(MinCompactionLagMs))
	most, hasMost := ParseConfig(maxCompactionLagMs, valueOf(maxCompactionLagMs))
	return hasLeast && hasMost && least.Number > most.Number
}
