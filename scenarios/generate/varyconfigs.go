package generate

import (
	"math"
	"slices"
	"strconv"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// faultModelConfigs decide which losses Kafka allows, so the generator's values for them stay.
var faultModelConfigs = []record.ConfigKey{
	record.MinInsyncReplicas, record.UncleanElection, record.MirrorUncleanElection, record.RemoteStorageEnable,
}

// expiryConfigs decide together what expires, so a topic gets several of them at once.
var expiryConfigs = []record.ConfigKey{record.CleanupPolicy, record.RetentionMs, record.DeleteRetentionMs, record.MinCompactionLagMs}

// varyConfigs gives topics configs from the start, and changes some of them during the run.
func (p *varyPass) varyConfigs() {
	for i := range p.s.Topics {
		t := &p.s.Topics[i]
		isCopy := t.IDOf != ""
		if !format.Internal(t.Name) && (!isCopy || p.oneIn(3)) {
			t.Configs = p.topicConfigs(t)
		}
	}
	for _, step := range p.s.Steps {
		if config, ok := step.Do.(*format.Config); ok && config.Value != "" && p.oneIn(2) {
			p.varyConfigStep(config)
		}
	}
	for range p.draw(3) {
		t := oneOf(p, p.s.Topics...)
		if key := oneOf(p, expiryConfigs...); !format.Internal(t.Name) {
			p.insert(&format.Config{Topics: []string{t.Name}, On: t.On, Key: key.String(), Value: p.configValue(key)})
		}
	}
}

func (p *varyPass) topicConfigs(t *format.Topic) map[string]string {
	configs := map[string]string{}
	for _, key := range expiryConfigs {
		if !p.oneIn(3) {
			configs[key.String()] = p.configValue(key)
		}
	}
	switch key := record.ConfigKey(p.draw(record.ConfigKeys)); {
	case key == record.MirrorUncleanElection: // the config instead of the flag
		configs[key.String()] = strconv.FormatBool(t.MirrorUnclean)
	case !slices.Contains(faultModelConfigs, key):
		configs[key.String()] = p.configValue(key)
	}
	// Kafka creates no topic whose compaction lags conflict. A config step can still ask for that.
	if record.CompactionLagsConflict(func(k record.ConfigKey) string { return configs[k.String()] }) {
		delete(configs, record.MinCompactionLagMs.String())
	}
	return configs
}

func (p *varyPass) varyConfigStep(config *format.Config) {
	if key, _ := record.ParseConfigKey(config.Key); !slices.Contains(faultModelConfigs, key) {
		config.Value = p.configValue(key)
	}
}

// configValue draws a value that the config accepts: one of its words, a bound of its range, or a time within the run.
func (p *varyPass) configValue(key record.ConfigKey) string {
	inRun := int64(p.timeInRun() / id.Millisecond)
	var values []string
	for _, number := range []int64{-2, -1, 0, 1, 2, inRun, inRun, inRun, inRun, inRun, math.MaxInt32, math.MaxInt64} {
		if value, valid := record.ParseConfig(key, record.ConfigText(key, number)); valid {
			values = append(values, value.Text)
		}
	}
	return oneOf(p, values...)
}
