package format

import (
	"fmt"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// brokerConfigs maps a broker's configs to the topic configs that override them, where dropping a prefix does not give the name.
var brokerConfigs = map[string]string{
	"log.roll.hours":                  "segment.ms",
	"log.roll.ms":                     "segment.ms",
	"log.roll.jitter.hours":           "segment.jitter.ms",
	"log.roll.jitter.ms":              "segment.jitter.ms",
	"log.cleaner.min.cleanable.ratio": "min.cleanable.dirty.ratio",
	"log.flush.interval.messages":     "flush.messages",
	"log.flush.interval.ms":           "flush.ms",
	"log.index.size.max.bytes":        "segment.index.bytes",
	"log.segment.delete.delay.ms":     "file.delete.delay.ms",
	"message.max.bytes":               "max.message.bytes",
}

// topicConfigFor returns the topic config that corresponds to a broker's config, or to a duration in another unit. It is "" if none does.
func topicConfigFor(name string) string {
	bare := strings.TrimPrefix(strings.TrimPrefix(name, "log."), "cleaner.")
	inMilliseconds := strings.NewReplacer(".days", ".ms", ".hours", ".ms", ".minutes", ".ms", ".seconds", ".ms").Replace(bare)
	if _, known := record.ParseConfigKey(inMilliseconds); known {
		return inMilliseconds
	}
	return brokerConfigs[name]
}

// unknownConfig is the message for a name that is no config. The list of all configs would be too long for it.
func unknownConfig(name string) string {
	switch config := topicConfigFor(name); {
	case name == record.MirrorName.String():
		return "only the controller sets this config"
	case name == "offsets.retention.minutes":
		return "not a topic config (use a line such as `setting offsets-retention=7d`)"
	case strings.HasSuffix(config, ".ms"):
		return "not a topic config (use " + config + ", in milliseconds)"
	case config != "":
		return "not a topic config (use " + config + ")"
	}
	if near := Nearest(name, append(record.ConfigNames(), record.MirrorName.String())); near != "" {
		return "unknown config (did you mean " + near + "?)"
	}
	return "unknown config (`mirrorsim help language` lists them)"
}

// configForm says which values a config accepts, and how to write an invalid value if its meaning is clear.
func configForm(k record.ConfigKey, invalid string) string {
	form := record.ConfigForm(k)
	if d, err := id.ParseDuration(invalid); err == nil && strings.HasSuffix(k.String(), ".ms") && d%id.Millisecond == 0 {
		return fmt.Sprintf("%s (%s is %d)", form, invalid, d/id.Millisecond)
	}
	if nextPair.MatchString(invalid) {
		return form + " (one config per line)"
	}
	return form
}

// WhyInvalid says why a cluster answers the step with INVALID_CONFIG. It is "" if the step shows no reason.
func (a *Config) WhyInvalid() string {
	key, known := record.ParseConfigKey(a.Key)
	if !known {
		return a.Key + ": " + unknownConfig(a.Key)
	}
	if _, valid := record.ParseConfig(key, a.Value); !valid && a.Value != "" {
		return a.Key + " accepts " + configForm(key, a.Value)
	}
	if key.IsCompactionLag() {
		return record.CompactionLagRule
	}
	return ""
}
