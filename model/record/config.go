package record

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
)

// ConfigKey is a dynamic topic config. The model knows those of Kafka's LogConfig, and the KIP's.
type ConfigKey uint8

// The dynamic topic configs.
const (
	CleanupPolicy ConfigKey = iota
	FollowerThrottled
	LeaderThrottled
	MaxMessageBytes
	TimestampAfterMax
	TimestampBeforeMax
	TimestampType
	MinInsyncReplicas
	RemoteStorageEnable
	RetentionBytes
	RetentionMs
	UncleanElection
	MirrorUncleanElection
	DeleteRetentionMs

	// These have no effect in the model. They are only stored and synced. The runner's clock reads min.compaction.lag.ms.
	compressionGzipLevel
	compressionLz4Level
	compressionType
	compressionZstdLevel
	fileDeleteDelayMs
	flushMessages
	flushMs
	indexIntervalBytes
	localRetentionBytes
	localRetentionMs
	maxCompactionLagMs
	minCleanableDirtyRatio
	MinCompactionLagMs
	preallocate
	remoteCopyLagBytes
	remoteCopyLagMs
	remoteLogCopyDisable
	remoteLogDeleteOnDisable
	segmentBytes
	segmentIndexBytes
	segmentJitterMs
	segmentMs
	deadLetterQueueEnable
	maxDecompressedBytes

	ConfigKeys int = iota
)

// MirrorName is the config mirror.name. It is derived from the topic's desired state, so it is not one of the ConfigKeys that are
// stored, set and synced, and ParseConfigKey does not know it.
const MirrorName ConfigKey = 255

// configKind says which values a config accepts: one of the words, a ratio, or else an integer in a range.
type configKind struct {
	name    string
	alias   string // an earlier name, which is accepted too
	words   []string
	ratio   bool // from 0 to 1; its ConfigValue.Number has the bits of the float64
	least   int64
	most    int64 // 0: the largest int64
	nonzero bool
}

var booleans = []string{"false", "true"}

// configKinds are Kafka's topic configs. Of the lists of throttled replicas only all of them are known.
var configKinds = [ConfigKeys]configKind{
	CleanupPolicy:       {name: "cleanup.policy", words: []string{"delete", "compact", "compact,delete"}},
	FollowerThrottled:   {name: "follower.replication.throttled.replicas", words: []string{"*"}},
	LeaderThrottled:     {name: "leader.replication.throttled.replicas", words: []string{"*"}},
	MaxMessageBytes:     {name: "max.message.bytes", most: math.MaxInt32},
	TimestampAfterMax:   {name: "message.timestamp.after.max.ms"},
	TimestampBeforeMax:  {name: "message.timestamp.before.max.ms"},
	TimestampType:       {name: "message.timestamp.type", words: []string{"CreateTime", "LogAppendTime"}},
	MinInsyncReplicas:   {name: "min.insync.replicas", least: 1, most: math.MaxInt32},
	RemoteStorageEnable: {name: "remote.storage.enable", words: booleans},
	RetentionBytes:      {name: "retention.bytes", least: -1},
	RetentionMs:         {name: "retention.ms", least: -1},
	UncleanElection:     {name: "unclean.leader.election.enable", words: booleans},

	MirrorUncleanElection: {name: "mirror.unclean.leader.election.enable", alias: "mirror.support.unclean.leader.election", words: booleans},
	DeleteRetentionMs:     {name: "delete.retention.ms"},

	compressionGzipLevel:     {name: "compression.gzip.level", least: -1, most: 9, nonzero: true},
	compressionLz4Level:      {name: "compression.lz4.level", least: 1, most: 17},
	compressionType:          {name: "compression.type", words: []string{"producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"}},
	compressionZstdLevel:     {name: "compression.zstd.level", least: -131072, most: 22},
	fileDeleteDelayMs:        {name: "file.delete.delay.ms"},
	flushMessages:            {name: "flush.messages", least: 1},
	flushMs:                  {name: "flush.ms"},
	indexIntervalBytes:       {name: "index.interval.bytes", most: math.MaxInt32},
	localRetentionBytes:      {name: "local.retention.bytes", least: -2},
	localRetentionMs:         {name: "local.retention.ms", least: -2},
	maxCompactionLagMs:       {name: "max.compaction.lag.ms", least: 1},
	minCleanableDirtyRatio:   {name: "min.cleanable.dirty.ratio", ratio: true},
	MinCompactionLagMs:       {name: "min.compaction.lag.ms"},
	preallocate:              {name: "preallocate", words: booleans},
	remoteCopyLagBytes:       {name: "remote.copy.lag.bytes", least: -1},
	remoteCopyLagMs:          {name: "remote.copy.lag.ms", least: -1},
	remoteLogCopyDisable:     {name: "remote.log.copy.disable", words: booleans},
	remoteLogDeleteOnDisable: {name: "remote.log.delete.on.disable", words: booleans},
	segmentBytes:             {name: "segment.bytes", least: 1 << 20, most: math.MaxInt32},
	segmentIndexBytes:        {name: "segment.index.bytes", least: 4, most: math.MaxInt32},
	segmentJitterMs:          {name: "segment.jitter.ms"},
	segmentMs:                {name: "segment.ms", least: 1},
	deadLetterQueueEnable:    {name: "errors.deadletterqueue.group.enable", words: booleans},
	maxDecompressedBytes:     {name: "max.decompressed.message.bytes", least: 1, most: math.MaxInt32 - 8},
}

// DefaultConfigExclude are the topic configs that are not synchronised where a mirror does not say which: throttles,
// timestamps, unclean election and min.insync.replicas (section 9 of the design). The caller does not change it.
func DefaultConfigExclude() []string {
	return []string{`.*\.replication\.throttled\.replicas`, `message\.timestamp\..*`, configKinds[UncleanElection].name,
		configKinds[MirrorUncleanElection].name, configKinds[MinInsyncReplicas].name}
}

// String is Kafka's name of the config.
func (k ConfigKey) String() string {
	if int(k) < ConfigKeys {
		return configKinds[k].name
	}
	if k == MirrorName {
		return kip1279.MirrorNameConfig
	}
	return "?"
}

// Names returns every name under which the config is accepted: that of String, and then any that an earlier text of the KIP uses.
func (k ConfigKey) Names() []string {
	if int(k) < ConfigKeys && configKinds[k].alias != "" {
		return []string{k.String(), configKinds[k].alias}
	}
	return []string{k.String()}
}

// ParseConfigKey returns the config that has name among its Names.
func ParseConfigKey(name string) (ConfigKey, bool) {
	for k := range configKinds {
		if kind := &configKinds[k]; name == kind.name || name == kind.alias && name != "" {
			return ConfigKey(k), true
		}
	}
	return 0, false
}

// ParseConfig reads a value of a config. Text is its form that is stored, and Number tells it from the other values of the
// config; ok is false where the config does not take it.
func ParseConfig(k ConfigKey, value string) (c ConfigValue, ok bool) {
	kind := &configKinds[k]
	if k == CleanupPolicy && value == "delete,compact" {
		value = "compact,delete"
	}
	if kind.ratio {
		ratio, err := strconv.ParseFloat(value, 64)
		bits := int64(math.Float64bits(math.Abs(ratio))) // -0 is 0
		return ConfigValue{ConfigText(k, bits), bits}, err == nil && ratio >= 0 && ratio <= 1
	}
	if len(kind.words) > 0 {
		for i, w := range kind.words {
			if w == value {
				return ConfigValue{w, int64(i)}, true
			}
		}
		return ConfigValue{}, false
	}
	n, err := strconv.ParseInt(value, 10, 64)
	inRange := n >= kind.least && n <= cmp.Or(kind.most, math.MaxInt64) && (n != 0 || !kind.nonzero)
	return ConfigValue{strconv.FormatInt(n, 10), n}, err == nil && inRange
}

// ConfigValue is a value that a config takes.
type ConfigValue struct {
	Text   string
	Number int64 // which of the words, where it takes words
}

// ConfigText is the value of a config that has that number.
func ConfigText(k ConfigKey, number int64) string {
	if words := configKinds[k].words; len(words) > 0 && number >= 0 && number < int64(len(words)) {
		return words[number]
	}
	if configKinds[k].ratio {
		return strconv.FormatFloat(math.Float64frombits(uint64(number)), 'g', -1, 64)
	}
	return strconv.FormatInt(number, 10)
}

// ConfigNames are the names of all configs that can be set.
func ConfigNames() (names []string) {
	for _, c := range configKinds {
		names = append(names, c.name)
	}
	return names
}

// ConfigForm says in words what values a config takes.
func ConfigForm(k ConfigKey) string {
	kind := &configKinds[k]
	least, most := strconv.FormatInt(kind.least, 10), strconv.FormatInt(kind.most, 10)
	switch {
	case len(kind.words) > 0:
		return strings.Join(kind.words, " or ")
	case kind.ratio:
		return "a number from 0 to 1"
	case kind.most == 0:
		return "a whole number of at least " + least
	case kind.nonzero:
		return "a whole number from " + least + " to " + most + ", but not 0"
	}
	return "a whole number from " + least + " to " + most
}

// TopicConfigRecord sets a dynamic config of a topic, or deletes it: Kafka's ConfigRecord of a topic.
type TopicConfigRecord struct {
	Topic  id.Topic
	Key    ConfigKey
	Value  string    // as ConfigValue.Text; empty: deleted
	Mirror id.Mirror // whose mirror-wide work has set it; 0: a user. For histories only
}

// Words of the record; see Metadata.
func (r *TopicConfigRecord) Words(dst []uint64) []uint64 {
	return append(dst, 10, uint64(r.Topic), uint64(r.Key), TextWord(r.Value), uint64(r.Mirror))
}
